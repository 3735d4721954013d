import { PeerLinkError } from "../errors.js";
import { Observed } from "../live/observed.js";
import { Reads } from "../live/reads.js";
import { parseId, toBase64 } from "../messages.js";
import { checkedSegment, isApart, maxBodyOf, positive } from "../options.js";
import { reportUnknown } from "../unknown-options.js";
import { canBeUnread } from "../unread.js";
import { keyOf, PendingChanges } from "./changes.js";
import { OwnMessages } from "./own-messages.js";
import { PendingSends } from "./pending.js";
import { applyUpdate } from "./pushes.js";
import { HistoryReader } from "./reader.js";
import { parseSaved, serialize } from "./saved.js";
import { SilentStreams } from "./silent-streams.js";
import { Typing } from "./typing.js";
import { MessageWindow } from "./window.js";
import { Writer } from "./writer.js";

/** @import { SendOptions, Sent } from "../messages.js" */
/** @import { StoredMessage } from "../results.js" */
/** @import { PendingMessage } from "./pending.js" */

/** @typedef {import("./saved.js").UnfinishedWrite} UnfinishedWrite */
/** @typedef {import("./window.js").TimelineMessage | PendingMessage} TimelineItem */

/**
 * @typedef {object} TimelineOptions
 * @property {string | null} [saved] a result of `save`; one of another peer, conversation, thread or format is ignored
 * @property {import("./window.js").Thread} [thread] shows only the replies in the thread of the root or reply with this sequence, and sends
 *     into that thread. "none" shows only the messages that are not replies.
 * @property {"apart"} [threads] with `thread`, for an application that shows `client.threadList()`: `markRead` and "unread" cover only what
 *     this timeline shows
 * @property {string} [around] opens at the message with this id, or with "unread" at the first unread one
 * @property {number} [maxMessages] how many messages the list holds, up to 1,000
 * @property {number} [maxBody] omits each body that has more bytes and is neither text nor JSON; see `omittedBytes`
 * @property {number} [refreshMs] the longest time between two reads; by default a minute, or an hour while the routers report every change
 * @property {number} [streamSilenceMs] how long an open stream may go without an edit until it counts as interrupted
 * @property {boolean} [typing] asks the routers for the signals that fill `typists`
 * @property {import("./relay.js").SendFunction} [send] posts each message to the application instead of the routers
 * @property {import("./relay.js").EditFunction} [edit] posts each edit to the application instead of the routers
 */

/**
 * @typedef {object} Host
 * @property {string} self
 * @property {import("../http.js").HttpApi} http
 * @property {import("../live/events.js").LiveEvents} live
 * @property {import("../read-marks.js").ReadMarks} readMarks
 * @property {(sends: Iterable<ReturnType<typeof import("../messages.js").sendRequest>>) => Promise<Sent>[]} sendBatch sends one or more
 *     of the first messages
 * @property {(name: string) => (() => void) | undefined} watchChannel returns its undo, unless the client watches too many channels
 * @property {() => boolean} getsUpdates whether the router pushes the changes of channels
 * @property {() => boolean} isFullySignalled whether an event reports every change
 * @property {() => void} requireOpen throws once the client has begun to close
 * @property {number} timeoutMs
 * @property {(error: PeerLinkError) => void} stalled
 * @property {(error: PeerLinkError) => void} report
 * @property {import("../live/observed.js").Notify} notify
 */

/** One conversation as an observable list. Get it from `client.timeline(name)`. */
export class Timeline {
  #host;
  /** The ids that the name can stand for. */
  #conversations;
  #window;
  #isApart;
  #reader;
  /** @type {Reads} */
  #reads;
  #writer;
  #sends;
  #changes;
  #own;
  #streams;
  #typing;
  /** @type {Observed<TimelineItem>} */
  #observed;
  #unfollow;
  /** @type {(() => void) | undefined} present while the router pushes the channel's messages */
  #unwatch;
  /** Whether `loadNewest` was called after the last `loadAround`. */
  #wantsNewest = false;
  /** The states may be outdated from this sequence on. */
  #statesFrom = 0;
  /** Whether the timeline has asked the router to push its changes. */
  #hasAskedToWatch = false;
  /** How many pending sends and changes the last saved state lacks. */
  #omitted = 0;
  #closed = false;

  /**
   * @param {Host} host
   * @param {string} name
   * @param {TimelineOptions} options
   */
  constructor(host, name, { saved, thread, threads, around, maxMessages = 200, maxBody, refreshMs, streamSilenceMs = 30_000, typing, send, edit, ...unknown }) {
    reportUnknown("timeline", unknown);
    /** @readonly */
    this.name = name.toLowerCase();
    /** @readonly */
    this.thread = thread === undefined || thread === "none" ? thread : positive("thread", thread, Number.MAX_SAFE_INTEGER);
    this.#host = host;
    this.#isApart = isApart(threads) && thread !== undefined;
    this.#conversations = [this.name, [host.self, this.name].sort().join("~")];
    const state = parseSaved(saved, this.#owner);
    const changed = () => this.#observed.changed();
    this.#streams = new SilentStreams(positive("streamSilenceMs", streamSilenceMs), changed);
    this.#observed = new Observed({
      items: () => this.#items(),
      status: () => [this.loaded, this.hasOlder, this.hasNewer, this.trimmedUpTo, this.error?.code, this.typists, this.anchor, this.#window.hiddenUpTo, this.unfinished.map(({ key, error }) => [key, error])],
      notify: host.notify,
    });
    this.#window = new MessageWindow(positive("maxMessages", maxMessages, 1_000), thread, state?.window);
    this.#reader = new HistoryReader(host.http, this.name, this.#window, { maxBody: maxBodyOf(maxBody), isApart: this.#isApart });
    this.#reader.revision = state?.revision;
    if (around !== undefined) this.#reader.jump = this.#initialJump(around);
    const writer = (this.#writer = new Writer(host, this.name, { send, edit }));
    const readSoon = () => this.#reads.catchUpSoon();
    const accepted = (/** @type {StoredMessage} */ message, /** @type {PendingMessage} */ pending) => {
      this.#addLive(message, pending);
      readSoon();
    };
    this.#sends = new PendingSends({ self: host.self, to: this.name, writer, accepted, changed }, state?.pending ?? []);
    const storedVersion = (/** @type {string} */ id) => this.#window.entries.find(({ json }) => json.id === id)?.json.version ?? 0;
    this.#changes = new PendingChanges({ writer, storedVersion, applied: readSoon, changed }, state?.changes ?? []);
    const messages = () => this.#window.entries.map(({ message }) => message);
    this.#own = new OwnMessages({ self: host.self, name: this.name, http: host.http, sends: this.#sends, messages, changed });
    this.#typing = new Typing({ signal: (stopped) => host.http.typing(this.name, { stopped }), changed });
    this.#reads = new Reads({
      catchUp: () => this.#catchUp(),
      ended: () => this.#afterRead(),
      refresh: () => this.refresh(),
      refreshMs,
      // A former member gets no signal. Only the watch of a channel proves the membership.
      isFullySignalled: () => host.isFullySignalled() && (this.#unwatch !== undefined || this.#isDirect) && this.unfinished.length === 0,
    });
    this.#unfollow = this.#follow(Boolean(typing));
    this.#sends.resume();
  }

  /** The messages, oldest first, and then the pending sends. The array is replaced only when an item or another property changes. */
  get items() {
    return this.#observed.items;
  }

  /** Whether the list has been filled from the history or from a saved state. */
  get loaded() {
    return this.#reader.revision !== undefined;
  }

  /** In a thread: the sequence of its root. If `thread` names a reply, the two differ once the timeline is loaded. */
  get root() {
    return this.#window.thread === "none" ? undefined : this.#window.thread;
  }

  get hasOlder() {
    return this.#window.hasOlder;
  }

  /** True if a jump or older pages have pushed the newest messages out of the list. */
  get hasNewer() {
    return this.#window.hasNewer;
  }

  /** The id of the message at which the last `loadAround` or the option `around` arrived, so that a view can scroll to it. */
  get anchor() {
    return this.#reader.anchor;
  }

  /** The routers have deleted the messages up to this sequence. */
  get trimmedUpTo() {
    return this.#window.trimmedUpTo;
  }

  /** Why the last read failed. The methods that read set it instead of rejecting. */
  get error() {
    return this.#reads.error;
  }

  /** The other peers that are typing. It needs the option `typing`. */
  get typists() {
    return this.#typing.peers;
  }

  /**
   * Calls the listener with the current items, and again after changes of the items or the other properties. Returns its undo.
   * @type {(listener: (items: readonly TimelineItem[]) => unknown) => () => void}
   */
  subscribe = (listener) => this.#observed.subscribe(listener);

  /**
   * Adds a pending item and sends it. If that fails, it resolves with undefined, and the item stays with its `error`.
   * @param {string | Uint8Array} content
   * @param {SendOptions} [options]
   */
  async send(content, options = {}) {
    this.#requireOpen();
    void this.loadNewest();
    this.#typing.sent();
    const thread = options.thread ?? this.root;
    return this.#sends.add(content, { ...options, thread }, { after: this.#window.last });
  }

  /**
   * Replaces the body of this peer's message, and keeps its content type. Like the other changes, it shows at once and survives an
   * outage. If it is refused, it resolves with false, and the message gets the `error`.
   * @param {string} id
   * @param {string | Uint8Array} content
   */
  async edit(id, content) {
    const isText = typeof content === "string";
    if (!isText && !(content instanceof Uint8Array)) throw new TypeError("the content must be a string or a Uint8Array");
    return this.#change({ type: "edit", id, body: toBase64(isText ? new TextEncoder().encode(content) : content), isText, at: Date.now() });
  }

  /**
   * @param {string} id
   * @param {string} key such as an emoji
   */
  async react(id, key) {
    checkedSegment("key", key);
    return this.#change({ type: "react", id, key });
  }

  /**
   * @param {string} id
   * @param {string} key
   */
  async unreact(id, key) {
    checkedSegment("key", key);
    return this.#change({ type: "unreact", id, key });
  }

  /** @param {string} id */
  async retract(id) {
    return this.#change({ type: "retract", id });
  }

  /**
   * Repeats the send or the change that failed.
   * @param {string} key of an item with an error
   */
  async retry(key) {
    const id = this.#idOf(key);
    return id === undefined ? this.#sends.retry(key) : this.#changes.retry(id).then(() => undefined);
  }

  /**
   * Drops the send or the change that failed.
   * @param {string} key of an item or an unfinished write with an error
   */
  discard(key) {
    this.#changes.discard(this.#idOf(key) ?? this.unfinished.find((write) => write.key === key)?.change?.id ?? key);
    this.#sends.discard(key);
  }

  /**
   * Replaces the options `send` and `edit`, if the timeline was opened with them. Pending messages and edits keep their functions.
   * @param {Pick<TimelineOptions, "send" | "edit">} functions
   */
  replaceFunctions({ send, edit, ...unknown }) {
    reportUnknown("replaceFunctions", unknown);
    this.#writer.replaceRelay({ send, edit });
  }

  /**
   * Marks the messages up to the newest shown one as read, as soon as they are confirmed. A repeated call costs nothing. Unless
   * `threads` is "apart", it also covers the earlier messages that `thread` hides, and at the end of a room without replies all replies.
   * @param {{upTo?: number}} [options] `upTo` leaves the items after this sequence unread
   */
  markRead({ upTo = Infinity } = {}) {
    const { entries, hasOlder, hasNewer, hiddenUpTo } = this.#window;
    const covered = entries.filter(({ sequence }) => sequence <= upTo);
    if (covered.length === 0 || this.#closed) return;
    // This peer's own message needs a mark only for the sake of earlier ones.
    const shown = covered.filter(({ message }) => canBeUnread(message, this.#host.self)).at(-1) ?? (hasOlder ? covered[0] : undefined);
    // In a channel, a mark for hidden replies alone would change no count and send no receipt.
    const isShownRead = !shown || this.#host.readMarks.isSeen(shown.message);
    if (isShownRead && this.#isApart && this.#reader.isPushed && this.thread === "none") return;
    const sequence = Math.max(shown?.sequence ?? 0, hasNewer || covered.length < entries.length ? 0 : hiddenUpTo);
    if (sequence > 0) this.#host.readMarks.see(entries[0].message.conversation, sequence, this.#isApart ? this.#window.thread : undefined);
  }

  /**
   * Tells the other participants that this peer is typing. Call it for each keystroke; it sends one signal in 3 seconds.
   * @param {{stopped?: boolean}} [options] `stopped` ends the signal, for example because the input is now empty
   */
  signalTyping({ stopped = false } = {}) {
    if (!this.#closed) this.#typing.signal(stopped);
  }

  async loadOlder() {
    if (this.hasOlder) await this.#page("older");
  }

  async loadNewer() {
    if (this.hasNewer) await this.#page("newer");
  }

  /** Returns to the end of the conversation, and cancels a jump that is in progress. */
  async loadNewest() {
    this.#wantsNewest = true;
    this.#reader.jump = this.#reader.anchor = undefined;
    this.#observed.changed();
    if (this.hasNewer) await this.#page("newest");
  }

  /**
   * Replaces the list with the messages around one, and sets `anchor`. If that message is trimmed or hidden, the list opens at the next one.
   * A later call replaces this one.
   * @param {string} id a message's id, or "unread" for the first unread message; if there is none, the list opens at its end
   */
  async loadAround(id) {
    this.#reader.jump = this.#jumpTo(id);
    this.#wantsNewest = false;
    await this.#reads.catchUp();
  }

  /** Catches up now. */
  refresh() {
    if (!this.#closed) this.#resumeWrites();
    this.#statesFrom = 0;
    return this.#reads.catchUp();
  }

  /**
   * Returns the state for the option `saved`. It contains the messages' bodies.
   * @param {{maxLength?: number}} [options] limits the string's length. The oldest messages are dropped first. If a pending send or change
   *     does not fit, `onError` learns of it.
   */
  save({ maxLength = Infinity, ...unknown } = {}) {
    reportUnknown("save", unknown);
    const state = { revision: this.#reader.revision, window: this.#window.save(), pending: this.#sends.save(), changes: this.#changes.save() };
    const { text, omitted } = serialize(state, this.#owner, maxLength === Infinity ? maxLength : positive("maxLength", maxLength));
    if (omitted > this.#omitted) {
      this.#host.report(new PeerLinkError("BODY_TOO_LARGE", `${omitted} pending sends or changes do not fit into the saved state`, { hint: "raise maxLength; a reload would lose them" }));
    }
    this.#omitted = omitted;
    return text;
  }

  /**
   * The sends and changes that the routers have not accepted, as JSON values for `adopt`. It includes the changes of messages that have
   * left the list.
   * @returns {UnfinishedWrite[]}
   */
  get unfinished() {
    const sends = this.#sends.save().map((send) => ({ key: send.key, error: send.error?.code, send }));
    return [...sends, ...this.#changes.save().map((change) => ({ key: keyOf(change), error: change.error?.code, change }))];
  }

  /**
   * Continues the unfinished writes of another timeline with the same peer, name and thread. If both run, each write still takes effect once.
   * @param {UnfinishedWrite[]} writes in the order in which they were made
   */
  adopt(writes) {
    this.#requireOpen();
    this.#sends.restore(writes.flatMap(({ send }) => send ?? []));
    this.#changes.restore(writes.flatMap(({ change }) => change ?? []));
    this.#sends.resume();
    this.#observed.changed();
  }

  /** Stops the updates. Pending sends and changes continue, but are not retried. */
  close() {
    this.#closed = true;
    this.#unfollow();
    this.#unwatch?.();
    for (const part of [this.#observed, this.#reads, this.#writer, this.#typing, this.#streams]) part.close();
  }

  get #isDirect() {
    return this.#window.entries.some(({ json }) => json.id.includes("~"));
  }

  get #owner() {
    return `${this.#host.self} ${this.name}${this.thread === undefined ? "" : ` ${this.thread}`}`;
  }

  #items() {
    this.#streams.observe(this.#window.entries);
    const messages = this.#changes.over(this.#own.visible().map((message) => this.#streams.marked(message)));
    return this.#sends.after(messages, this.#window.waitingSends);
  }

  /** @param {boolean} typing */
  #follow(typing) {
    const readSoon = () => this.#reads.catchUpSoon();
    return this.#host.live.add({
      follows: (conversation) => this.#conversations.includes(conversation),
      maxBody: this.#reader.bodies.max_body,
      message: (message) => {
        this.#typing.receive(message.sender, true);
        this.#addLive(message);
      },
      updated: (update) => {
        for (const { sender } of update.messages) this.#typing.receive(sender, true);
        this.#reader.isPushed = !update.brief;
        this.#reads.between(update, () => this.#apply(update));
      },
      changed: readSoon,
      // Only this signal shows that the conversation is a channel. Without room for a watch, it keeps the list current by itself.
      unwatched: () => this.#watch(),
      watchEnded: () => {
        this.#reader.isPushed = false;
        this.#unwatch = undefined;
        readSoon();
      },
      sentElsewhere: readSoon,
      receipt: (firstSequence) => {
        this.#statesFrom = Math.min(this.#statesFrom, firstSequence);
        readSoon();
      },
      retracted: () => {
        // With revisions, a signal follows, which the routers pace for large groups.
        if (!this.#reader.revision) readSoon();
      },
      typing: typing ? (peer, stopped) => this.#typing.receive(peer, stopped) : undefined,
      reconnected: () => {
        this.#reader.isPushed = false;
        this.#resumeWrites();
      },
      missed: (continued, watching) => {
        // The pushed position has shown any gap. Without a watch, the timeline may be waiting for the first selection that includes changes.
        const isWatched = this.#unwatch && this.loaded && (continued.includes(this.name) || (watching && this.#reader.isPushed));
        if (!(this.#reads.hasStarted && (isWatched || watching?.continued))) void this.refresh();
      },
      close: () => this.close(),
    });
  }

  #watch() {
    if (this.#closed) return;
    this.#unwatch ??= this.#host.watchChannel(this.name);
    this.#hasAskedToWatch = true;
  }

  /** @param {import("../live/update.js").Update} update */
  #apply(update) {
    if (update.brief) this.#watch();
    if (update.brief || !this.loaded || applyUpdate(update, this.#window, this.#reader)) this.#reads.catchUpSoon();
    this.#observed.changed();
  }

  #requireOpen() {
    if (this.#closed) throw new PeerLinkError("CLOSED", "the timeline is closed", { hint: "open a new timeline" });
  }

  #resumeWrites() {
    this.#sends.resume();
    this.#writer.wake();
  }

  /** @param {import("./changes.js").Change} change */
  #change(change) {
    this.#requireOpen();
    const { conversation, sequence } = this.#parseOwnId(change.id);
    return this.#changes.add({ ...change, id: `${conversation}/${sequence}` });
  }

  /** @param {string} id */
  #parseOwnId(id) {
    const parsed = parseId(id);
    if (!this.#conversations.includes(parsed.conversation)) {
      throw new PeerLinkError("BAD_ID", `${id} is not in the conversation with ${this.name}`, { hint: "use the id of one of the timeline's items" });
    }
    return parsed;
  }

  /**
   * @param {string} id
   * @returns {import("./reader.js").Jump}
   */
  #jumpTo(id) {
    return { to: id === "unread" ? id : this.#parseOwnId(id).sequence };
  }

  /** @param {string} around */
  #initialJump(around) {
    try {
      return this.#jumpTo(around);
    } catch (cause) {
      throw new RangeError(`around must be "unread" or the id of a message in the conversation with ${this.name}`, { cause });
    }
  }

  /** @param {string} key */
  #idOf(key) {
    const item = this.items.find((each) => each.key === key);
    return item && !item.pending ? item.id : undefined;
  }

  /**
   * @param {StoredMessage} message
   * @param {PendingMessage} [pending]
   */
  #addLive(message, pending) {
    const { entries, hiddenUpTo } = this.#window;
    const affectsPlaceholder = this.#window.affectsPlaceholder(message);
    if (affectsPlaceholder) this.#reader.placeholdersOutdated++;
    if (this.#window.addLive(message, pending) || affectsPlaceholder || !this.loaded) this.#reads.catchUpSoon();
    if (this.#window.entries !== entries || this.#window.hiddenUpTo !== hiddenUpTo) this.#observed.changed();
  }

  #catchUp() {
    const outdated = this.#window.entries.find(({ message }) => message.sequence >= this.#statesFrom && this.#mayAdvance(message));
    this.#statesFrom = Infinity;
    return this.#changes.during(async () => {
      if (!(await this.#reader.catchUp(outdated?.sequence ?? Infinity))) this.#reads.catchUpSoon();
    });
  }

  #afterRead() {
    if (this.error) this.#statesFrom = 0;
    else void this.#own.check();
    // The router refuses the watch of a group that is no channel.
    if (!this.#hasAskedToWatch && !this.error && !this.#isDirect && this.#host.getsUpdates()) this.#watch();
    this.#observed.changed();
  }

  /**
   * A failed job can be retried, so FAILED is not final.
   * @param {import("./window.js").TimelineMessage} message
   */
  #mayAdvance({ sender, states }) {
    return sender === this.#host.self && (!states || Boolean(states.SENT ?? states.DELIVERED ?? states.FAILED));
  }

  /** @param {"older" | "newer" | "newest"} direction */
  #page(direction) {
    return this.#reads.page(direction, async () => {
      if (direction === "newest" && !this.#wantsNewest) return;
      await this.#reader[direction]();
      // Live messages were ignored while the page was under way.
      if (direction !== "older" && !this.hasNewer) this.#reads.catchUpSoon();
    });
  }
}
