// What the load does with a client's lists and its open timeline, whoever has opened them.
import { setTimeout as sleep } from "node:timers/promises";

/** @import { ConversationList, PeerLinkClient, Timeline } from "peerlink" */
/** @import { App, Member, Posted, Screen } from "../types.js" */

/** @typedef {{url: string, token: string, member: Member, screen: Screen, onError: (error: unknown) => void}} Setup */

const LOAD_POLL_MS = 20;
const LOAD_LIMIT_MS = 120_000;

/**
 * @param {string} what
 * @param {() => boolean} isLoaded
 */
export async function awaitLoaded(what, isLoaded) {
  const deadline = performance.now() + LOAD_LIMIT_MS;
  while (!isLoaded()) {
    if (performance.now() > deadline) throw new Error(`an app could not load ${what}`);
    await sleep(LOAD_POLL_MS);
  }
}

/**
 * Reports each rise of an unread count in the channels that the member does not look at.
 * @param {ConversationList} conversations
 * @param {Setup} setup
 */
export function reportBadges(conversations, { member, screen }) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  conversations.subscribe((rooms) => {
    for (const { name, unread } of rooms) {
      if (name !== member.viewed && unread > (counts.get(name) ?? 0)) screen.badge(name);
      counts.set(name, unread);
    }
  });
}

/** @implements {App} */
export class ClientApp {
  #member;
  #client;
  #conversations;
  #timeline;

  /**
   * @param {Member} member
   * @param {{client: PeerLinkClient, conversations: ConversationList, timeline: Timeline}} opened
   */
  constructor(member, { client, conversations, timeline }) {
    this.#member = member;
    this.#client = client;
    this.#conversations = conversations;
    this.#timeline = timeline;
  }

  /** @type {App["post"]} */
  async post(text) {
    const sent = await this.#timeline.send(text);
    if (!sent) throw new Error("the router refused a post");
    return sent.id;
  }

  /** @type {App["reply"]} */
  reply(id, text) {
    return this.#client.send(this.#member.viewed, text, { thread: sequenceOf(id) });
  }

  /**
   * @param {string} id
   * @param {string} key
   */
  async react(id, key) {
    if (!(await this.#timeline.react(id, key))) throw new Error("the router refused a reaction");
  }

  /**
   * @param {string} id
   * @param {string} text
   */
  async edit(id, text) {
    if (!(await this.#timeline.edit(id, text))) throw new Error("the router refused an edit");
  }

  /** @type {App["isCurrent"]} */
  isCurrent(posted) {
    const { channels, viewed } = this.#member;
    if (this.#client.state !== "connected") return false;
    return channels.every((channel) => {
      const posts = posted.get(channel);
      if (!posts) return true;
      return channel === viewed ? this.#shows(posts) : this.#counts(channel, posts);
    });
  }

  /** @param {Posted} posts */
  #shows({ lastId }) {
    return this.#timeline.items.findLast((item) => !item.pending && item.id === lastId) !== undefined;
  }

  /**
   * A member reads and writes only in the viewed channel, so every post of another one is unread.
   * @param {string} channel
   * @param {Posted} posts
   */
  #counts(channel, { count, lastId }) {
    const room = this.#conversations.items.find(({ name }) => name === channel);
    if (room?.unreadIsMinimum) return (room.lastMessage?.sequence ?? 0) >= sequenceOf(lastId);
    return room?.unread === count;
  }
}

/** @param {string} id of a message */
const sequenceOf = (id) => Number(id.split("/")[1]);
