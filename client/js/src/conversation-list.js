import { LiveList } from "./live/list.js";
import { UnreadCount } from "./live/unread-count.js";
import { parseId } from "./messages.js";
import { isApart, maxBodyOf, positive } from "./options.js";
import { previewOf, pushedPreviewOf } from "./preview.js";
import { reportUnknown } from "./unknown-options.js";
import { canBeUnread, firstUnreadOf } from "./unread.js";

/** @import { Conversation, StoredMessage } from "./results.js" */

/** @typedef {import("./preview.js").MessagePreview} MessagePreview */

/**
 * @typedef {object} ConversationItem
 * @property {string} key the conversation's id
 * @property {string} name the peer or the group, as `client.timeline` takes it
 * @property {boolean} group
 * @property {string | undefined} displayName
 * @property {Date | undefined} activeAt
 * @property {MessagePreview | undefined} lastMessage
 * @property {number} unread
 * @property {number} [firstUnread] the sequence of the first message that `unread` counts
 * @property {boolean} unreadIsMinimum the routers stopped counting
 * @property {number} unreadMentions the unread messages that mention this peer or reply to its messages
 * @property {boolean} muted
 * @property {Date | undefined} mutedUntil
 * @property {"mentions" | undefined} mutedExcept what still notifies
 * @property {boolean} channel
 * @property {boolean} private a group that peers join only by invitation
 * @property {string | undefined} pairedWith in a room for two: the other user
 * @property {string} [groupRevision] the `revision` that `http.group` returned when the item was last read
 */

/**
 * @typedef {object} ConversationListOptions
 * @property {number} [pageSize] how many conversations the first read and each `loadMore` add, up to 1,000
 * @property {number} [maxBody] reads no last message that has more bytes and is neither text nor JSON. Its preview is `binary`.
 * @property {number} [refreshMs] the longest time between two reads; by default a minute, or an hour while the routers report every change
 * @property {"apart"} [threads] the counts omit all replies, for an application that shows `client.threadList()`
 */

/** @typedef {{item: ConversationItem, readUpTo: number, count: UnreadCount}} Row */

/** A read asks for this many conversations besides those that it expects. */
const SLACK = 5;

/**
 * This peer's conversations as an observable list. Get it from `client.conversationList()`. A message, a change or a read mark that
 * continues what the routers last reported updates the list directly, and any other event causes a read.
 */
export class ConversationList {
  #host;
  #pageSize;
  #bodies;
  /** @type {{threads?: "apart"}} */
  #counting;
  /** @type {LiveList<ConversationItem>} */
  #live;
  /** @type {Map<string, Row>} by id, in the routers' order */
  #rows = new Map();
  /** @type {string | undefined} where the list continues */
  #cursor;
  /** The list has the conversations that were active at this time or later. */
  #loadedTo = Infinity;
  /** The next read covers the conversations that were active at this time or later. */
  #readBackTo = Infinity;
  /** @type {Set<string>} the conversations with an event that the response to the current read may not show */
  #overtaken = new Set();

  /**
   * @param {{self: string, http: import("./http.js").HttpApi, live: import("./live/events.js").LiveEvents, isFullySignalled: () => boolean,
   *     notify: import("./live/observed.js").Notify}} host
   * @param {ConversationListOptions} options
   */
  constructor(host, { pageSize = 50, refreshMs, maxBody, threads, ...unknown }) {
    reportUnknown("conversationList", unknown);
    this.#host = host;
    this.#bodies = maxBodyOf(maxBody) === undefined ? {} : { max_body: maxBody };
    this.#counting = isApart(threads) ? { threads } : {};
    this.#pageSize = positive("pageSize", pageSize, 1_000);
    const reread = this.#reread.bind(this);
    this.#live = new LiveList(host, this, {
      refreshMs,
      items: () => [...this.#rows.values()].map(({ item }) => item).sort((a, b) => timeOf(b) - timeOf(a)),
      catchUp: () => this.#catchUp(),
      isOutdated: () => this.items.some(({ muted, mutedUntil }) => muted && mutedUntil !== undefined && mutedUntil.getTime() <= Date.now()),
      events: {
        maxBody,
        message: (message) => this.#addMessage(message),
        updated: (update) => this.#live.reads.between(update, () => this.#apply(update)),
        renamed: (peer, name) => this.#live.reads.between([peer, name], () => this.#rename(peer, name)),
        // A reply does not name its root's author.
        mentioned: this.#counting.threads ? undefined : reread,
        read: (mark) => this.#addReadMark(mark),
        changed: reread,
        retracted: reread,
        muteChanged: reread,
      },
    });
  }

  /** The loaded conversations, most recently active first. The array is replaced only when an item or another property changes. */
  get items() {
    return this.#live.observed.items;
  }

  get loaded() {
    return this.#loadedTo !== Infinity;
  }

  get hasMore() {
    return this.#cursor !== undefined;
  }

  /** Why the last read failed. The methods that read set it instead of rejecting. */
  get error() {
    return this.#live.reads.error;
  }

  /**
   * Calls the listener with the current items, and again after changes of the items or the other properties. Returns its undo.
   * @type {(listener: (items: readonly ConversationItem[]) => unknown) => () => void}
   */
  subscribe = (listener) => this.#live.observed.subscribe(listener);

  async loadMore() {
    if (!this.hasMore) return;
    await this.#live.reads.page("more", async () => {
      if (!this.hasMore) return;
      const { conversations, cursor } = await this.#host.http.conversations({ after: this.#cursor, limit: this.#pageSize, ...this.#bodies, ...this.#counting });
      const page = conversations.map(rowOf);
      for (const row of page) if (!this.#rows.has(row.item.key)) this.#rows.set(row.item.key, row);
      this.#continueAfter(page, cursor);
      for (const { item } of page) if (this.#overtaken.has(item.key)) this.#reread(item.key);
    });
  }

  /** Reads all loaded conversations again. */
  refresh() {
    this.#readBackTo = Math.min(this.#readBackTo, this.#loadedTo);
    return this.#live.reads.catchUp();
  }

  close() {
    this.#live.close();
  }

  /**
   * @param {Row[]} page
   * @param {string | undefined} cursor
   */
  #continueAfter(page, cursor) {
    this.#cursor = cursor;
    this.#loadedTo = cursor ? timeOf(page.at(-1)?.item) : 0;
  }

  /** @param {import("./live/update.js").Update} update */
  #apply({ conversation, last, messages, revised, reload, trimmedUpTo }) {
    if (!this.loaded) return;
    for (const json of messages) this.#addMessage(json);
    for (const json of revised) this.#revise(json);
    const item = this.#rows.get(conversation)?.item;
    const lacksMessages = item && last > Math.max(trimmedUpTo, item.lastMessage?.sequence ?? 0);
    const showsTrimmed = item && (item.firstUnread ?? item.lastMessage?.sequence ?? Infinity) <= trimmedUpTo;
    if (reload || lacksMessages || showsTrimmed) this.#reread(conversation);
  }

  /** @param {StoredMessage} json */
  #addMessage(json) {
    const { conversation, sequence } = parseId(json.id);
    const row = this.#rows.get(conversation);
    const last = row?.item.lastMessage?.sequence ?? (row?.item.channel ? 0 : undefined);
    if (last !== undefined && sequence <= last) return;
    if (!row || last !== sequence - 1 || json.retracted || json.imported) {
      this.#reread(conversation);
      return;
    }
    const lastMessage = pushedPreviewOf(json, this.#bodies.max_body);
    // A reply to this peer's message is a mention too. The signal for that causes a read.
    const isMention = json.mentions?.includes(this.#host.self) ?? false;
    const count = this.#counts(json) && sequence > row.readUpTo ? row.count.with({ sequence, isMention }) : row.count;
    this.#update({ ...row, count, item: { ...row.item, lastMessage, activeAt: lastMessage.sentAt } });
  }

  /** @param {StoredMessage} json */
  #revise(json) {
    const { conversation, sequence } = parseId(json.id);
    const row = this.#rows.get(conversation);
    if (!row) return;
    const count = json.retracted && this.#counts(json) ? row.count.without(sequence) : row.count;
    const isLast = sequence === row.item.lastMessage?.sequence;
    if (!count) this.#reread(conversation);
    else if (isLast) this.#update({ ...row, count, item: { ...row.item, lastMessage: pushedPreviewOf(json, this.#bodies.max_body) } });
    else if (count !== row.count) this.#update({ ...row, count });
  }

  /** @param {StoredMessage} json */
  #counts({ id, sender, thread }) {
    return canBeUnread({ conversation: parseId(id).conversation, sender }, this.#host.self) && !(this.#counting.threads && thread);
  }

  /**
   * @param {string} peer
   * @param {string | undefined} displayName
   */
  #rename(peer, displayName) {
    for (const row of this.#rows.values()) {
      if (row.item.pairedWith === peer) this.#reread(row.item.key);
      else if (row.item.name === peer && !row.item.group) this.#update({ ...row, item: { ...row.item, displayName } });
    }
  }

  /** @param {import("./live/events.js").ReadMark} mark */
  #addReadMark(mark) {
    const { conversation, sequence, state } = mark;
    const row = this.#rows.get(conversation);
    if (row && sequence <= row.readUpTo) return;
    if (row?.item.channel) {
      this.#markChannel(mark);
      // The response to a current read may lack the mark.
      this.#live.reads.between(mark, () => this.#markChannel(mark) || state === "requested" || this.#reread(conversation));
      return;
    }
    const last = row?.item.lastMessage?.sequence ?? 0;
    if (row && sequence >= last) this.#update({ ...row, count: new UnreadCount(), readUpTo: state === "exact" ? sequence : row.readUpTo });
    if (state === "committed" || (state === "exact" && sequence !== last)) this.#reread(conversation);
  }

  /**
   * The routers lower no mark in a channel. Returns false if only they can count what remains.
   * @param {import("./live/events.js").ReadMark} mark
   */
  #markChannel({ conversation, sequence, state }) {
    const row = this.#rows.get(conversation);
    if (!row || sequence <= row.readUpTo) return true;
    const count = row.count.after(sequence);
    if (count) this.#show({ ...row, count, readUpTo: state === "requested" ? row.readUpTo : sequence });
    return count !== undefined;
  }

  /** @param {Row} row */
  #update(row) {
    this.#overtaken.add(row.item.key);
    this.#show(row);
  }

  /** @param {Row} row */
  #show(row) {
    this.#rows.set(row.item.key, { ...row, item: { ...row.item, ...row.count.counts } });
    this.#live.observed.changed();
  }

  /**
   * A conversation only moves towards the front, and one that is not loaded matters only if it has moved there.
   * @param {string} conversation
   */
  #reread(conversation) {
    const row = this.#rows.get(conversation);
    if (row) this.#readBackTo = Math.min(this.#readBackTo, timeOf(row.item));
    else this.#overtaken.add(conversation);
    this.#live.reads.catchUpSoon();
  }

  async #catchUp() {
    const backTo = this.#readBackTo;
    this.#readBackTo = Infinity;
    this.#overtaken.clear();
    try {
      const { rows, cursor } = await this.#readBack(backTo);
      this.#readBackTo = Math.min(this.#readBackTo, rows[0] ? timeOf(rows[0].item) : 0);
      this.#merge(rows, cursor);
    } catch (error) {
      this.#readBackTo = Math.min(this.#readBackTo, backTo);
      throw error;
    }
  }

  /** @param {number} backTo */
  async #readBack(backTo) {
    const expected = [...this.#rows.values()].filter(({ item }) => timeOf(item) >= backTo).length;
    let limit = this.loaded ? Math.min(expected + SLACK, 1_000) : this.#pageSize;
    /** @type {Row[]} */
    const rows = [];
    for (let after; ; limit = this.#pageSize) {
      const { conversations, cursor } = await this.#host.http.conversations({ after, limit, ...this.#bodies, ...this.#counting });
      rows.push(...conversations.map(rowOf));
      const last = rows.at(-1);
      if (!cursor || !this.loaded || (last && timeOf(last.item) < backTo)) return { rows, cursor };
      after = cursor;
    }
  }

  /**
   * @param {Row[]} read the front of the routers' list
   * @param {string | undefined} cursor where it continues
   */
  #merge(read, cursor) {
    const known = this.#rows;
    const end = cursor ? timeOf(read.at(-1)?.item) : -Infinity;
    if (!this.loaded) this.#continueAfter(read, cursor);
    // A read must not load more conversations than the application asked for.
    const kept = read.filter(({ item }) => known.has(item.key) || timeOf(item) >= this.#loadedTo);
    this.#rows = new Map(kept.map((row) => [row.item.key, row]));
    for (const [id, row] of known) {
      const isOvertaken = this.#overtaken.has(id);
      if (isOvertaken || (!this.#rows.has(id) && timeOf(row.item) <= end)) this.#rows.set(id, row);
    }
    for (const id of this.#overtaken) if (this.#rows.has(id)) this.#reread(id);
  }
}

/** @param {ConversationItem | undefined} item */
function timeOf(item) {
  return item?.activeAt?.getTime() ?? 0;
}

/**
 * @param {Conversation} json
 * @returns {Row}
 */
function rowOf(json) {
  const item = {
    key: json.conversation,
    name: json.name,
    group: json.group,
    displayName: json.display_name || undefined,
    activeAt: json.active_at ? new Date(json.active_at) : undefined,
    lastMessage: json.last_message ? previewOf(json.last_message) : undefined,
    unread: json.unread,
    firstUnread: firstUnreadOf(json),
    unreadIsMinimum: json.unread_is_minimum,
    unreadMentions: json.unread_mentions ?? 0,
    muted: json.muted ?? false,
    mutedUntil: json.muted_until ? new Date(json.muted_until) : undefined,
    mutedExcept: json.muted_except ?? undefined,
    channel: json.channel ?? false,
    private: json.private ?? false,
    pairedWith: json.paired_with ?? undefined,
    groupRevision: json.group_revision ?? undefined,
  };
  return { item, readUpTo: json.read_up_to, count: new UnreadCount(item, item.lastMessage?.sequence) };
}
