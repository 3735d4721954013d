import { isTemporary, Refresher } from "../lib/refresher.js";
import { Store } from "../lib/store.js";
import { excerpt, fromJson } from "./message.js";

/** @import { ChatMessage } from "./message.js" */

/**
 * @typedef {object} Conversation
 * @property {string} name
 * @property {string} [displayName]
 * @property {boolean} [muted]
 * @property {string | null} [mutedUntil]
 * @property {boolean} group
 * @property {number} activeAt
 * @property {number} lastSequence
 * @property {string} lastSender
 * @property {string} preview
 * @property {boolean} lastRetracted
 * @property {number} unread
 * @property {boolean} unreadIsMinimum
 * @property {number} readUpTo
 */

const PAGE = 100;

/** The loaded part of a peer's conversation list. Live messages update it, and the routers' list corrects it. */
export class Conversations extends Store {
  loaded = false;
  /** @type {unknown} */
  error;
  #http;
  /** @type {Map<string, Conversation>} */
  #byName = new Map();
  /** @type {Conversation[] | undefined} */
  #sorted;
  /** @type {string | undefined} where the list continues */
  #cursor;
  #loadingMore = false;
  /** When the newest conversation of the last refresh was active. The next refresh reads back to that time. */
  #refreshedTo = Infinity;
  #refresher = new Refresher(() => this.#loadNewest());

  /** @param {import("peerlink").HttpApi} http */
  constructor(http) {
    super();
    this.#http = http;
  }

  /** Most recently active first. */
  get items() {
    return (this.#sorted ??= [...this.#byName.values()].sort((a, b) => b.activeAt - a.activeAt));
  }

  get hasMore() {
    return this.#cursor !== undefined;
  }

  /** @param {string} name */
  get(name) {
    return this.#byName.get(name);
  }

  refresh() {
    void this.#refresher.request();
  }

  close() {
    this.#refresher.stop();
  }

  async loadMore() {
    if (this.#loadingMore || !this.hasMore) return;
    this.#loadingMore = true;
    try {
      this.#cursor = (await this.#loadPage(this.#cursor)).cursor;
    } catch (error) {
      this.error = error;
    }
    this.#loadingMore = false;
    this.changed();
  }

  /**
   * @param {string} name
   * @param {ChatMessage} message
   * @param {boolean} own
   */
  record(name, message, own) {
    const known = this.#byName.get(name);
    if (!known) return this.refresh();
    if (message.sequence <= known.lastSequence) return;
    if (message.sequence !== known.lastSequence + 1) this.refresh();
    const unread = own || message.sequence <= known.readUpTo ? known.unread : known.unread + 1;
    this.#put({ ...known, ...lastOf(message), activeAt: message.sentAt.getTime(), unread });
  }

  /**
   * @param {string} name
   * @param {number} sequence
   */
  markRead(name, sequence) {
    const known = this.#byName.get(name);
    if (!known || known.readUpTo >= sequence) return;
    if (sequence >= known.lastSequence) return this.#put({ ...known, readUpTo: sequence, unread: 0, unreadIsMinimum: false });
    this.#put({ ...known, readUpTo: sequence });
    this.reread(name);
  }

  /**
   * Refreshes the list down to this conversation.
   * @param {string} [name] the default is the last loaded one
   */
  reread(name = this.items.at(-1)?.name ?? "") {
    this.#refreshedTo = Math.min(this.#refreshedTo, this.get(name)?.activeAt ?? Infinity);
    this.refresh();
  }

  async #loadNewest() {
    const readBackTo = this.#refreshedTo;
    // A reread during this refresh lowers it for the next one.
    this.#refreshedTo = Infinity;
    const before = this.items;
    try {
      const first = await this.#loadPage(undefined);
      let page = first;
      while (page.cursor && page.oldest >= readBackTo) page = await this.#loadPage(page.cursor);
      // What the pages covered and did not replace has left the list.
      for (const old of before) if (this.get(old.name) === old && (!page.cursor || old.activeAt > page.oldest)) this.#byName.delete(old.name);
      this.#sorted = undefined;
      if (!this.loaded || !page.cursor) this.#cursor = page.cursor;
      this.#refreshedTo = Math.min(this.#refreshedTo, first.newest);
      this.loaded = true;
      return true;
    } catch (error) {
      this.#refreshedTo = Math.min(this.#refreshedTo, readBackTo);
      this.error = error;
      return !isTemporary(error);
    } finally {
      this.changed();
    }
  }

  /** @param {string | undefined} after */
  async #loadPage(after) {
    const asked = new Map(this.#byName);
    const page = await this.#http.conversations({ after, limit: PAGE });
    /** @type {Conversation[]} */
    const items = page.conversations.map(conversationOf);
    items.forEach((item) => this.#merge(item, asked.get(item.name)?.lastSequence ?? 0));
    this.error = undefined;
    return { cursor: /** @type {string | undefined} */ (page.cursor), newest: items[0]?.activeAt ?? 0, oldest: items.at(-1)?.activeAt ?? 0 };
  }

  /**
   * @param {Conversation} listed
   * @param {number} lastWhenAsked the last sequence that was known before the request
   */
  #merge(listed, lastWhenAsked) {
    const known = this.#byName.get(listed.name);
    // A live message or a read mark can overtake the response.
    if (known && known.lastSequence > Math.max(listed.lastSequence, lastWhenAsked)) return this.refresh();
    const readUpTo = Math.max(listed.readUpTo, known?.readUpTo ?? 0);
    this.#put({ ...listed, readUpTo, unread: Math.max(0, Math.min(listed.unread, listed.lastSequence - readUpTo)) });
  }

  /** @param {Conversation} conversation */
  #put(conversation) {
    this.#byName.set(conversation.name, conversation);
    this.#sorted = undefined;
    this.changed();
  }
}

/**
 * No signal reports that a mute has run out.
 * @param {Conversation} conversation
 */
export const isMuted = ({ muted, mutedUntil }) => muted && (!mutedUntil || Date.parse(mutedUntil) > Date.now());

/** @param {ChatMessage | undefined} message */
function lastOf(message) {
  const preview = message ? excerpt(message) : "";
  return { lastSequence: message?.sequence ?? 0, lastSender: message?.sender ?? "", preview, lastRetracted: message?.retracted ?? false };
}

/**
 * @param {Record<string, any>} json
 * @returns {Conversation}
 */
function conversationOf(json) {
  return {
    name: json.name,
    displayName: json.display_name,
    muted: json.muted,
    mutedUntil: json.muted_until,
    group: json.group,
    activeAt: Date.parse(json.active_at) || 0,
    ...lastOf(json.last_message ? fromJson(json.last_message) : undefined),
    unread: json.unread,
    unreadIsMinimum: json.unread_is_minimum,
    readUpTo: json.read_up_to,
  };
}
