import { fromJson, parseId } from "../messages.js";
import { streamState } from "../stream.js";
import { WaitingMessages } from "./waiting.js";

/** @import { HistoryPage, Reaction, StateCounts, StoredMessage } from "../results.js" */
/** @import { PendingMessage } from "./pending.js" */

/**
 * A message that the routers have accepted. The object is replaced when the message changes. It is `changing` while it shows
 * a change that the routers have yet to apply, and has an `error` if they refused one. A streamed message has `stream`, and no `editedAt`.
 * A `placeholder` stands for a root that this peer cannot read, and appears as retracted.
 * @typedef {Omit<import("../messages.js").Content, "expiresAt"> & {key: string, pending: false, retracted: boolean, withheld: boolean,
 *     imported: boolean, reactions: Reaction[], states: StateCounts | undefined, changing: boolean,
 *     error: import("../errors.js").PeerLinkError | undefined, waitingUntil?: Date, placeholder?: boolean,
 *     stream?: import("../stream.js").StreamState | "interrupted"}} TimelineMessage
 */

/** @typedef {number | "none"} Thread the sequence of a thread's root, or "none" for the messages that are not replies */
/** @typedef {{sequence: number, json: StoredMessage, message: TimelineMessage}} Entry */
/** @typedef {{messages: StoredMessage[], verified: number, trimmedUpTo: number, hasOlder: boolean, hasNewer: boolean}} SavedWindow */

/**
 * What the window had when a page was requested. The page covers that, but cannot disprove a message that has arrived since.
 * @typedef {{entries: Entry[], lastLive: number}} Asked
 */

const BODY_BYTES_MAX = 16 << 20;

/**
 * Replaces a root that the retention has deleted, until a read brings the router's placeholder.
 * @param {StoredMessage} root
 * @returns {StoredMessage}
 */
function placeholderOf({ id, sender, sent_at, expires_at, replies, last_reply }) {
  return { id, sender, sent_at, expires_at, content_type: "", text: "", retracted: true, placeholder: true, replies, last_reply };
}

/**
 * A bounded range of a conversation, without gaps. Up to `verified`, it holds what the history returned. Later messages arrived live: they
 * may be outdated, so the next read replaces them. With a thread, it holds only the messages that this selects.
 */
export class MessageWindow {
  /** @type {Entry[]} oldest first; the array is replaced on every change */
  entries = [];
  verified = 0;
  trimmedUpTo = 0;
  hasOlder = false;
  hasNewer = false;
  /** The highest sequence that has arrived live, even if the window did not take it. */
  lastLive = 0;
  /** Unless `hasNewer` is set, no message after the entries and up to this sequence belongs into the window. */
  #completeUpTo = 0;
  /** The option `thread`, which can name a reply. A send that precedes the first read uses it. */
  #named;
  #waiting = new WaitingMessages();

  /**
   * @param {number} capacity
   * @param {Thread | undefined} thread
   * @param {SavedWindow} [saved]
   */
  constructor(capacity, thread, saved) {
    this.capacity = capacity;
    this.thread = this.#named = thread;
    if (!saved) return;
    this.learnRoot(saved.messages);
    const { messages, verified, trimmedUpTo, hasOlder, hasNewer } = saved;
    Object.assign(this, { verified, trimmedUpTo, hasOlder, hasNewer });
    this.#fit(messages.map((json) => entryOf(json)));
    this.complete(0);
  }

  get first() {
    return this.entries[0]?.sequence ?? 0;
  }

  get last() {
    return Math.max(this.verified, this.entries.at(-1)?.sequence ?? 0);
  }

  /** In a room without replies: the messages after the entries and up to this sequence are replies. */
  get hiddenUpTo() {
    return this.thread === "none" ? this.#completeUpTo : 0;
  }

  /** The pending items of the accepted sends that wait for a gap to be filled. */
  get waitingSends() {
    return this.#waiting.pending;
  }

  /** @param {StoredMessage[]} messages of the window's thread */
  learnRoot(messages) {
    if (typeof this.thread === "number") this.thread = messages[0]?.thread ?? this.thread;
  }

  /**
   * Whether a reply adds or changes a placeholder in the window. No signal reports that, and it is not among the changes.
   * @param {StoredMessage} reply
   */
  affectsPlaceholder({ thread: root }) {
    if (this.thread !== "none" || !root) return false;
    const entry = this.entries.find(({ sequence }) => sequence === root);
    return entry ? Boolean(entry.json.placeholder) : (root > this.first || !this.hasOlder) && (root < this.last || !this.hasNewer);
  }

  /** @returns {SavedWindow} */
  save() {
    const { entries, verified, trimmedUpTo, hasOlder, hasNewer } = this;
    return { messages: entries.map(({ json }) => json), verified, trimmedUpTo, hasOlder, hasNewer };
  }

  /** @returns {Asked} */
  ask() {
    return { entries: this.entries, lastLive: this.lastLive };
  }

  /**
   * Adds a live message, unless the history has covered its position. After a gap, the message waits. Returns true if a read is needed.
   * @param {StoredMessage} json
   * @param {PendingMessage} [pending] the item that stands for the message while it waits
   */
  addLive(json, pending) {
    const { sequence } = parseId(json.id);
    this.lastLive = Math.max(this.lastLive, sequence);
    if (this.hasNewer || sequence <= this.verified || this.entries.some((entry) => entry.sequence === sequence)) return false;
    const belongs = this.thread === undefined || [this.thread, this.#named].includes(json.thread ?? "none");
    // A read has passed this position without finding the message, so only another read can bring it back.
    if (sequence <= this.#completeUpTo) return belongs;
    const live = { entry: belongs ? entryOf(json) : undefined, pending };
    const followsGap = sequence > this.#completeUpTo + 1;
    if (followsGap) this.#waiting.add(sequence, live);
    else this.#append(live);
    return followsGap;
  }

  /**
   * Records that the conversation has come this far. Returns true if a read is needed.
   * @param {number} last
   */
  lacks(last) {
    this.lastLive = Math.max(this.lastLive, last);
    return !this.hasNewer && last > this.#completeUpTo;
  }

  /**
   * Records that the window lacks no message up to a sequence, and adds the waiting messages that follow it.
   * @param {number} sequence
   */
  complete(sequence) {
    if (this.hasNewer) return this.#waiting.dropUpTo(Infinity);
    this.#completeUpTo = Math.max(this.#completeUpTo, this.last, sequence);
    this.#waiting.dropUpTo(this.#completeUpTo);
    this.#append(this.#waiting.take(this.#completeUpTo + 1));
  }

  /**
   * Replaces all messages with two adjacent pages.
   * @param {HistoryPage} older `more` refers to earlier messages
   * @param {HistoryPage} newer `more` refers to later messages
   * @param {Asked} asked
   */
  moveTo(older, newer, asked) {
    this.hasOlder = older.more;
    this.hasNewer = newer.more;
    const entries = [...older.messages, ...newer.messages].map((json) => entryOf(json));
    this.verified = this.#completeUpTo = entries.at(-1)?.sequence ?? 0;
    this.#fit(entries);
    this.#trim(older);
    this.complete(asked.lastLive);
  }

  /**
   * Replaces the messages after a position.
   * @param {number} after
   * @param {HistoryPage} page `more` refers to later messages
   * @param {Asked} asked
   */
  replaceAfter(after, page, asked) {
    const known = new Map(this.entries.map((entry) => [entry.sequence, entry]));
    const read = page.messages.map((json) => entryOf(json, known.get(parseId(json.id).sequence)));
    const end = read.at(-1)?.sequence ?? after;
    const disproved = new Set(page.more ? [] : asked.entries);
    this.verified = end;
    this.#fit([...this.entries.filter((entry) => entry.sequence <= after || (entry.sequence > end && !disproved.has(entry))), ...read]);
    this.#trim(page);
    this.complete(page.more ? 0 : asked.lastLive);
  }

  /** @param {HistoryPage} page the messages before the first one */
  prepend(page) {
    this.hasOlder = page.more;
    this.#fit([...page.messages.map((json) => entryOf(json)), ...this.entries], "oldest");
    this.#trim(page);
  }

  /** @param {HistoryPage} page changed messages, which come without states */
  change(page) {
    const changed = new Map(page.messages.map((json) => [json.id, json]));
    const current = (/** @type {Entry} */ entry) => {
      const json = changed.get(entry.json.id);
      return json ? entryOf({ ...json, states: entry.json.states }, entry) : entry;
    };
    this.#fit(this.entries.map(current));
    this.#trim(page);
  }

  /** @param {import("./waiting.js").LiveMessage | undefined} next the message that follows the complete range */
  #append(next) {
    const added = [];
    for (; next; next = this.#waiting.take(++this.#completeUpTo + 1)) if (next.entry) added.push(next.entry);
    if (added.length > 0) this.#fit([...this.entries, ...added]);
  }

  /** @param {HistoryPage} page */
  #trim({ trimmed_up_to: upTo = 0 }) {
    // Placeholders precede the oldest stored message, and only a page tells whether there are more of them.
    const hasPlaceholders = this.thread === "none";
    if (this.entries.length > 0 && this.first <= upTo + 1 && !hasPlaceholders) this.hasOlder = false;
    const isKept = (/** @type {Entry} */ { sequence, json }) => sequence > upTo || (hasPlaceholders && (json.last_reply ?? 0) > upTo);
    this.entries = this.entries.filter(isKept).map((entry) => (entry.sequence > upTo || entry.json.placeholder ? entry : entryOf(placeholderOf(entry.json))));
    this.verified = Math.max(this.verified, upTo);
    this.trimmedUpTo = upTo;
  }

  /**
   * @param {Entry[]} entries
   * @param {"oldest" | "newest"} keep the end that stays if there are too many
   */
  #fit(entries, keep = "newest") {
    this.entries = entries.sort((a, b) => a.sequence - b.sequence);
    let bytes = entries.reduce((sum, { message }) => sum + message.body.length, 0);
    while (entries.length > this.capacity || (bytes > BODY_BYTES_MAX && entries.length > 1)) {
      const [{ sequence, message }] = entries.splice(keep === "newest" ? 0 : -1, 1);
      bytes -= message.body.length;
      if (keep === "newest") {
        this.hasOlder = true;
        this.verified = Math.max(this.verified, sequence);
      } else {
        this.hasNewer = true;
        this.verified = Math.min(this.verified, sequence - 1);
      }
    }
  }
}

/**
 * @param {StoredMessage} json
 * @param {Entry} [known] is returned if nothing changed, so that a view can keep its rendering
 * @returns {Entry}
 */
function entryOf(json, known) {
  if (known && JSON.stringify(known.json) === JSON.stringify(json)) return known;
  const { id: key, retracted = false, withheld = false, imported = false, reactions = [], states } = json;
  const content = fromJson(json);
  const stream = streamState(content.contentType ?? "");
  if (stream) delete content.editedAt;
  /** @type {TimelineMessage} */
  const message = { ...content, key, pending: false, retracted, withheld, imported, reactions, states, changing: false, error: undefined, ...(stream && { stream }) };
  if (json.placeholder) message.placeholder = true;
  return { sequence: content.sequence, json, message };
}
