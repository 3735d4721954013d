import { LiveList } from "./live/list.js";
import { positive } from "./options.js";
import { previewOf, pushedPreviewOf } from "./preview.js";
import { reportUnknown } from "./unknown-options.js";

/**
 * @typedef {object} ThreadItem
 * @property {string} key the id of its root
 * @property {string} conversation the conversation's id
 * @property {string} name the peer or the group, as `client.timeline` takes it
 * @property {number} thread the sequence of its root, as the option `thread` of a timeline takes it
 * @property {import("./preview.js").MessagePreview | undefined} root undefined if this peer cannot read it
 * @property {import("./preview.js").MessagePreview | undefined} lastReply
 * @property {number} replies
 * @property {number} unread
 * @property {number} unreadMentions the unread replies that mention this peer or reply to its message
 * @property {number | undefined} firstUnread the sequence of the first unread reply
 * @property {boolean} unreadIsMinimum the routers stopped counting
 */

/**
 * @typedef {object} ThreadListOptions
 * @property {number} [pageSize] how many threads the first read and each `loadMore` add, up to 1,000
 * @property {number} [refreshMs] the longest time between two reads; by default a minute, or an hour while the routers report every change
 */

/** The list reads on until it has all unread threads, but not beyond this many. */
const UNREAD_MAX = 1_000;

/**
 * The threads that this peer follows, as an observable list. Get it from `client.threadList()`. It holds every thread with unread replies, up to
 * 1,000, so the sum of their counts is the badge. Each change causes a read, because a read or a reply reorders the list.
 */
export class ThreadList {
  #host;
  #pageSize;
  #wanted;
  /** @type {LiveList<ThreadItem>} */
  #live;
  /** @type {Map<string, ThreadItem> | undefined} by key, in the routers' order */
  #items;
  #hasMore = false;
  /** @type {Map<string, number>} how far each channel was trimmed at its last update */
  #trimmed = new Map();

  /**
   * @param {{self: string, http: import("./http.js").HttpApi, live: import("./live/events.js").LiveEvents, watchThreads: () => void,
   *     isFullySignalled: () => boolean, notify: import("./live/observed.js").Notify}} host
   * @param {ThreadListOptions} options
   */
  constructor(host, { pageSize = 25, refreshMs, ...unknown }) {
    reportUnknown("threadList", unknown);
    this.#host = host;
    this.#wanted = this.#pageSize = positive("pageSize", pageSize, 1_000);
    // An edit, a retraction or the end of a membership can change a listed thread.
    const changed = (/** @type {string} */ conversation) => {
      if (this.items.some((item) => item.conversation === conversation)) this.#live.reads.catchUpSoon();
    };
    this.#live = new LiveList(host, this, {
      refreshMs,
      items: () => [...(this.#items?.values() ?? [])],
      catchUp: () => this.#read(),
      events: {
        maxBody: 0,
        threadsChanged: () => this.#live.reads.catchUpSoon(),
        // A peer that rejoins a room at once still follows its threads there.
        groupChanged: () => this.#live.reads.catchUpSoon(),
        changed,
        retracted: changed,
        updated: (update) => this.#live.reads.between(update, () => this.#isOutdatedBy(update) && this.#live.reads.catchUpSoon()),
      },
    });
  }

  /** The loaded threads, unread ones first. The array is replaced only when an item or another property changes. */
  get items() {
    return this.#live.observed.items;
  }

  get loaded() {
    return this.#items !== undefined;
  }

  get hasMore() {
    return this.#hasMore;
  }

  /** Why the last read failed. The methods that read set it instead of rejecting. */
  get error() {
    return this.#live.reads.error;
  }

  /**
   * Calls the listener with the current items, and again after changes of the items or the other properties. Returns its undo.
   * @type {(listener: (items: readonly ThreadItem[]) => unknown) => () => void}
   */
  subscribe = (listener) => this.#live.observed.subscribe(listener);

  async loadMore() {
    if (!this.hasMore) return;
    this.#wanted = this.items.length + this.#pageSize;
    await this.refresh();
  }

  /** Reads all loaded threads again. */
  refresh() {
    return this.#live.reads.catchUp();
  }

  close() {
    this.#live.close();
  }

  /**
   * A new reply has a signal of its own.
   * @param {import("./live/update.js").Update} update
   */
  #isOutdatedBy({ conversation, revised, reload, trimmedUpTo }) {
    const trims = trimmedUpTo > 0 && trimmedUpTo !== this.#trimmed.get(conversation);
    const listed = this.items.filter((item) => item.conversation === conversation);
    if (trims && listed.length > 0) this.#trimmed.set(conversation, trimmedUpTo);
    return listed.some(
      ({ thread, root, lastReply }) =>
        reload ||
        (trims && thread <= trimmedUpTo) ||
        revised.some((json) => (json.retracted && json.thread === thread) || differs(root, json) || differs(lastReply, json)),
    );
  }

  async #read() {
    /** @type {Map<string, ThreadItem>} */
    const items = new Map();
    let after;
    let endsUnread = true;
    do {
      const limit = items.size < this.#wanted ? Math.min(this.#wanted - items.size, 1_000) : this.#pageSize;
      // A preview shows only the size of a body that is not text.
      const { threads, cursor } = await this.#host.http.threads({ after, limit, max_body: 0 });
      for (const item of threads.map((json) => this.#itemOf(json))) {
        items.set(item.key, item);
        endsUnread = item.unread > 0;
      }
      after = cursor;
    } while (after && (items.size < this.#wanted || (endsUnread && items.size < UNREAD_MAX)));
    this.#items = items;
    this.#hasMore = Boolean(after);
    this.#host.watchThreads();
  }

  /**
   * @param {import("./results.js").ThreadInfo} json
   * @returns {ThreadItem}
   */
  #itemOf({ conversation, thread, ...json }) {
    return {
      key: `${conversation}/${thread}`,
      conversation,
      name: conversation.split("~").find((name) => name !== this.#host.self) ?? this.#host.self,
      thread,
      root: json.root ? previewOf(json.root) : undefined,
      lastReply: json.last_reply ? previewOf(json.last_reply) : undefined,
      replies: json.replies,
      unread: json.unread,
      unreadMentions: json.unread_mentions,
      firstUnread: json.first_unread ?? undefined,
      unreadIsMinimum: json.unread_is_minimum,
    };
  }
}

/**
 * Returns true if the preview shows an earlier form of this message.
 * @param {import("./preview.js").MessagePreview | undefined} shown
 * @param {import("./results.js").StoredMessage} json
 */
function differs(shown, json) {
  if (shown?.id !== json.id) return false;
  const { text, bytes, retracted, contentType } = pushedPreviewOf(json, 0);
  return text !== shown.text || bytes !== shown.bytes || retracted !== shown.retracted || contentType !== shown.contentType;
}
