// Synapse through Matrix' client API. Each member holds one long poll, as Element does, with members loaded lazily.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { lightFetch } from "../generator/light-fetch.js";
import { matrixApi } from "../matrix.js";

/** @import { Traffic } from "../generator/traffic.js" */
/** @import { App, Community, Driver, Member, Screen } from "../types.js" */

/** @typedef {{event_id: string, type: string, content: {body: string, "m.relates_to"?: object}}} MatrixEvent */
/** @typedef {{next_batch: string, rooms?: {join?: Record<string, {timeline?: {events?: MatrixEvent[]}}>}}} Sync */

const FILTER = {
  room: {
    state: { lazy_load_members: true },
    timeline: { limit: 20, lazy_load_members: true, unread_thread_notifications: true },
  },
};
const SYNC = `sync?filter=${encodeURIComponent(JSON.stringify(FILTER))}`;
const RETRY_MS = 1000;

/**
 * @param {Community} community
 * @param {Traffic} traffic
 * @returns {Driver}
 */
export function synapseDriver({ url, tokens, channelIds = {} }, traffic) {
  const fetch = lightFetch(Infinity);
  return {
    name: "matrix",
    async open(member, screen) {
      const call = matrixApi(url, tokens[member.index], traffic.fetchOf(member.index, fetch));
      const app = new MatrixApp({ member, screen, call, channelIds, onError: (error) => traffic.noteError(error) });
      await app.open();
      return app;
    },
  };
}

/** @implements {App} */
class MatrixApp {
  #setup;
  #room;
  /** @type {Map<string, string>} the id of the latest post, by channel */
  #latest = new Map();

  /**
   * @param {{member: Member, screen: Screen, call: ReturnType<typeof matrixApi>, channelIds: Record<string, string>,
   *     onError: (error: unknown) => void}} setup
   */
  constructor(setup) {
    this.#setup = setup;
    this.#room = `rooms/${setup.channelIds[setup.member.viewed]}`;
  }

  async open() {
    const { next_batch: since } = await this.#setup.call("GET", SYNC);
    void this.#follow(since);
  }

  /** @type {App["post"]} */
  post(body) {
    return this.#send("m.room.message", { msgtype: "m.text", body });
  }

  /** @type {App["reply"]} */
  reply(id, body) {
    return this.#send("m.room.message", { msgtype: "m.text", body, "m.relates_to": { rel_type: "m.thread", event_id: id } });
  }

  /** @type {App["react"]} */
  react(id, key) {
    return this.#send("m.reaction", { "m.relates_to": { rel_type: "m.annotation", event_id: id, key } });
  }

  /** @type {App["edit"]} */
  edit(id, body) {
    const content = { msgtype: "m.text", body };
    return this.#send("m.room.message", { ...content, "m.new_content": content, "m.relates_to": { rel_type: "m.replace", event_id: id } });
  }

  /** @type {App["isCurrent"]} */
  isCurrent(posted) {
    return this.#setup.member.channels.every((channel) => this.#latest.get(channel) === posted.get(channel)?.lastId);
  }

  /**
   * @param {string} type
   * @param {object} content
   * @returns {Promise<string>}
   */
  async #send(type, content) {
    return (await this.#setup.call("PUT", `${this.#room}/send/${type}/${randomUUID()}`, content)).event_id;
  }

  /** @param {string} since */
  async #follow(since) {
    const { call, member, channelIds, onError } = this.#setup;
    for (;;) {
      try {
        /** @type {Sync} */
        const page = await call("GET", `${SYNC}&timeout=30000&since=${since}`);
        since = page.next_batch;
        for (const channel of member.channels) this.#receive(channel, page.rooms?.join?.[channelIds[channel]]?.timeline?.events ?? []);
      } catch (error) {
        onError(error);
        await sleep(RETRY_MS);
      }
    }
  }

  /**
   * @param {string} channel
   * @param {MatrixEvent[]} events
   */
  #receive(channel, events) {
    const { call, member, screen, onError } = this.#setup;
    const posts = events.filter(({ type, content }) => type === "m.room.message" && !content["m.relates_to"]);
    const last = posts.at(-1);
    if (!last) return;
    this.#latest.set(channel, last.event_id);
    if (channel !== member.viewed) return screen.badge(channel);
    for (const { content } of posts) screen.shown(content.body);
    if (member.isFocused) call("POST", `${this.#room}/receipt/m.read.private/${last.event_id}`, { thread_id: "main" }).catch(onError);
  }
}
