import { fromJson, parseId } from "../messages.js";
import { streamState } from "../stream.js";

/** @import { HistoryPage, Reaction, StateCounts, StoredMessage } from "../results.js" */

/**
 * A message that the routers have accepted. The object is replaced when the message changes. It is `changing` while it shows
 * a change that the routers have yet to apply, and has an `error` if they refused one. A streamed message has `stream`, and no `editedAt`.
 * @typedef {Omit<import("../messages.js").Content, "expiresAt"> & {key: string, pending: false, retracted: boolean, withheld: boolean,
 *     imported: boolean, reactions: Reaction[], states: StateCounts | undefined, changing: boolean,
 *     error: import("../errors.js").PeerLinkError | undefined, waitingUntil?: Date,
 *     stream?: import("../stream.js").StreamState | "interrupted"}} TimelineMessage
 */

/** @typedef {number | "none"} Thread the sequence of a thread's root, or "none" for the messages that are not replies */
/** @typedef {{sequence: number, json: StoredMessage, message: TimelineMessage}} Entry */
/** @typedef {{messages: StoredMessage[], verified: number, trimmedUpTo: number, hasOlder: boolean, hasNewer: boolean}} SavedWindow */

const BODY_BYTES_MAX = 16 << 20;

/**
 * A bounded range of a conversation. Up to `verified`, it holds what the history returned. Later messages arrived live: they may be
 * outdated or have gaps between them, so the next read replaces them. With a thread, it holds only the messages that this selects.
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
  /** In a room without replies: no message after the entries and up to this sequence belongs into the window. */
  hiddenUpTo = 0;

  /**
   * @param {number} capacity
   * @param {Thread | undefined} thread
   * @param {SavedWindow} [saved]
   */
  constructor(capacity, thread, saved) {
    this.capacity = capacity;
    this.thread = thread;
    if (!saved) return;
    const { messages, verified, trimmedUpTo, hasOlder, hasNewer } = saved;
    Object.assign(this, { verified, trimmedUpTo, hasOlder, hasNewer });
    this.#fit(messages.map((json) => entryOf(json)));
  }

  get first() {
    return this.entries[0]?.sequence ?? 0;
  }

  get last() {
    return Math.max(this.verified, this.entries.at(-1)?.sequence ?? 0);
  }

  /** @returns {SavedWindow} */
  save() {
    const { entries, verified, trimmedUpTo, hasOlder, hasNewer } = this;
    return { messages: entries.map(({ json }) => json), verified, trimmedUpTo, hasOlder, hasNewer };
  }

  /**
   * Adds a live message, unless the history has covered its position. Returns true if messages may be missing before it.
   * @param {StoredMessage} json
   */
  addLive(json) {
    const { sequence } = parseId(json.id);
    const known = this.thread === undefined ? this.last : Math.max(this.last, this.lastLive, this.hiddenUpTo);
    this.lastLive = Math.max(this.lastLive, sequence);
    if (this.hasNewer || sequence <= this.verified || this.entries.some((entry) => entry.sequence === sequence)) return false;
    if (this.thread === "none" && sequence === this.hiddenUpTo + 1) this.hiddenUpTo = sequence;
    if (this.thread === undefined || this.thread === (json.thread ?? "none")) this.#fit([...this.entries, entryOf(json)]);
    return sequence > known + 1;
  }

  /**
   * Replaces all messages with two adjacent pages.
   * @param {HistoryPage} older `more` refers to earlier messages
   * @param {HistoryPage} newer `more` refers to later messages
   */
  moveTo(older, newer) {
    this.hasOlder = older.more;
    this.hasNewer = newer.more;
    const entries = [...older.messages, ...newer.messages].map((json) => entryOf(json));
    this.verified = entries.at(-1)?.sequence ?? 0;
    this.#fit(entries);
    this.#trim(older);
  }

  /**
   * Replaces the messages after a position.
   * @param {number} after
   * @param {HistoryPage} page `more` refers to later messages
   * @param {Entry[]} asked the entries when the page was requested; the page cannot disprove a message that has arrived since
   */
  replaceAfter(after, page, asked) {
    const known = new Map(this.entries.map((entry) => [entry.sequence, entry]));
    const read = page.messages.map((json) => entryOf(json, known.get(parseId(json.id).sequence)));
    const end = read.at(-1)?.sequence ?? after;
    const disproved = new Set(page.more ? [] : asked);
    this.verified = end;
    this.#fit([...this.entries.filter((entry) => entry.sequence <= after || (entry.sequence > end && !disproved.has(entry))), ...read]);
    this.#trim(page);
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

  /** @param {HistoryPage} page */
  #trim({ trimmed_up_to: upTo = 0 }) {
    if (this.entries.length > 0 && this.first <= upTo + 1) this.hasOlder = false;
    this.entries = this.entries.filter(({ sequence }) => sequence > upTo);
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
  return { sequence: content.sequence, json, message };
}
