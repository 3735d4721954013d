import { connect } from "peerlink";
import { Store } from "../lib/store.js";
import { Drafts } from "./drafts.js";
import { roomOf } from "./messages.js";
import { People } from "./people.js";
import { attention, badge, otherPerson } from "./rooms.js";
import { Timelines } from "./timelines.js";
import { isTemporary } from "./words.js";

/** @import { PeerLinkClient, Presence, TimelineOptions } from "peerlink" */

/**
 * @typedef {object} SessionOptions
 * @property {string[]} urls
 * @property {string | (() => string | Promise<string>)} token
 * @property {Pick<TimelineOptions, "send" | "edit">} [functions]
 * @property {(error: unknown) => void} onEnded the routers have ended the session for good
 * @property {(error: unknown) => void} [onObstacle] gets the cause while the first connection keeps failing
 */

const ROOMS_MAX = 1_000;
const BLOCKED_MAX = 1_000;

/** Returns the prefix of everything that the browser saves for a user. */
export const storageOf = (/** @type {string} */ peer) => `chat.${peer}/`;

/** One user's connection, with the lists and the state that all views share. */
export class ChatSession extends Store {
  connected = true;
  /** @type {unknown} why the session cannot reconnect, if that is known */
  obstacle;
  /** Increases whenever one of the user's groups or invitations may have changed. */
  groupChanges = 0;
  /** @type {Set<string>} */
  blocked = new Set();
  /** @type {string[]} empty until they are known */
  scopes = [];
  /** @type {(error: unknown) => void} gets the failures that belong to no view */
  onFailure = () => {};
  /** @type {Map<string, Presence>} */
  #presence = new Map();
  /** @type {Set<(room: string | undefined) => void>} */
  #changeListeners = new Set();
  #watched = "-";
  #closed = false;

  /** @param {SessionOptions} options */
  static async open({ urls, token, functions = {}, onEnded, onObstacle }) {
    /** @type {ChatSession | undefined} */
    let session = undefined;
    const client = await connect({
      url: urls,
      token,
      autoConfirm: true,
      requestTimeoutMs: 10_000,
      reconnectMaxMs: 2_000,
      onState: (state) => session && session.#setConnected(state === "connected"),
      onError: (error) => {
        if (!session) return onObstacle?.(error);
        if (session.#closed) return;
        if (client.state === "closed") onEnded(error);
        else if (error.code === "DELIVERY_GAP") session.#catchUp();
        else if (client.state === "reconnecting") session.#setConnected(false, error);
        else if (!isTemporary(error)) session.onFailure(error);
      },
    });
    session = new ChatSession(client, functions);
    return session;
  }

  /**
   * @param {PeerLinkClient} client
   * @param {Pick<TimelineOptions, "send" | "edit">} functions
   */
  constructor(client, functions) {
    super();
    this.client = client;
    this.name = client.name;
    this.http = client.http;
    this.storage = storageOf(client.name);
    this.people = new People(client.http);
    this.drafts = new Drafts(this.storage);
    this.conversations = client.conversationList({ pageSize: 200, maxBody: 0, threads: "apart" });
    this.threads = client.threadList();
    this.timelines = new Timelines(client, this.storage, functions);
    this.conversations.subscribe((rooms) => {
      for (const { group, name, displayName } of rooms) if (!group) this.people.learn(name, displayName);
      if (rooms.length < ROOMS_MAX && !this.conversations.error) void this.conversations.loadMore();
      this.#watch();
    });
    void this.#loadAccount();
  }

  close() {
    this.#closed = true;
    this.timelines.save();
    void this.client.close({ timeoutMs: 1_000 });
  }

  /**
   * Returns the conversation if it is in the loaded part of the list.
   * @param {string} name
   */
  listed(name) {
    return this.conversations.items.find((room) => room.name === name);
  }

  /**
   * Returns the room for writing to a person. An imported conversation continues where its history is.
   * @param {string} peer
   */
  roomWith(peer) {
    return this.conversations.items.find((room) => otherPerson(room) === peer)?.name ?? peer;
  }

  /**
   * Returns a room's name for people, with a hash sign for a channel.
   * @param {string} name
   */
  titleOf(name) {
    const room = this.listed(name);
    const person = room ? otherPerson(room) : name;
    if (person) return this.people.nameOf(person);
    return `${room?.channel ? "#" : ""}${room?.displayName ?? name}`;
  }

  /** Returns the numbers for the badges. `total` is the one in the page's title. */
  counts() {
    const sum = (/** @type {number[]} */ numbers) => numbers.reduce((total, each) => total + each, 0);
    const rooms = this.conversations.items;
    const unreadThreads = this.threads.items.filter((thread) => thread.unread > 0);
    const threads = sum(unreadThreads.map((thread) => badge(thread, attention(this.listed(thread.name), true))));
    return {
      threads,
      mentions: sum([...rooms, ...unreadThreads].map((each) => each.unreadMentions)),
      total: threads + sum(rooms.map((room) => badge(room, attention(room)))),
    };
  }

  /** @param {string} peer */
  presenceOf(peer) {
    return this.#presence.get(peer);
  }

  /**
   * @param {string} peer
   * @param {boolean} blocked
   */
  async setBlocked(peer, blocked) {
    await this.http.blocks[blocked ? "add" : "remove"](peer);
    this.blocked = new Set(blocked ? [...this.blocked, peer] : [...this.blocked].filter((other) => other !== peer));
    this.changed();
    void this.conversations.refresh();
    void this.threads.refresh();
  }

  /** Reads the lists again after the user has joined, left or changed a group. */
  async groupsChanged() {
    this.groupChanges++;
    this.changed();
    await this.conversations.refresh();
  }

  /**
   * Calls the listener when stored messages of a room may have changed, and without a room if those of any may have. Returns its undo.
   * @param {(room: string | undefined) => void} listener
   */
  onMessagesChanged(listener) {
    this.#changeListeners.add(listener);
    return () => void this.#changeListeners.delete(listener);
  }

  async #loadAccount() {
    try {
      const [{ scopes }, blocks] = await Promise.all([this.http.me(), this.http.blocks.list({ limit: BLOCKED_MAX }).catch(() => undefined)]);
      this.scopes = scopes;
      if (blocks) this.blocked = new Set(blocks.blocked.map(({ peer }) => peer));
      this.changed();
    } catch {
      // The next connection reads them again.
    }
  }

  #watch() {
    const peers = [...new Set(this.conversations.items.flatMap((room) => otherPerson(room) ?? []))].slice(0, ROOMS_MAX).sort();
    if (peers.join() === this.#watched || this.#closed) return;
    this.#watched = peers.join();
    for (const peer of this.#presence.keys()) if (!peers.includes(peer)) this.#presence.delete(peer);
    this.client.watch({
      presenceOf: peers,
      onPresence: (presence) => {
        this.#presence.set(presence.peer, presence);
        this.changed();
      },
      // Otherwise the first open room would change the selection, and every list would read again.
      onTyping: () => {},
      onChanged: ({ conversation, lastSequence }) => {
        if (!lastSequence) this.#changeListeners.forEach((listener) => listener(roomOf(conversation, this.name)));
      },
      onGroupChanged: () => {
        this.groupChanges++;
        this.changed();
      },
    });
  }

  #catchUp() {
    this.groupChanges++;
    this.changed();
    this.#changeListeners.forEach((listener) => listener(undefined));
    void this.#loadAccount();
  }

  /**
   * @param {boolean} connected
   * @param {unknown} [obstacle]
   */
  #setConnected(connected, obstacle) {
    if (connected && !this.connected) this.#catchUp();
    this.connected = connected;
    this.obstacle = obstacle;
    this.changed();
  }
}
