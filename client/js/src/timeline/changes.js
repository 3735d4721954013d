import { decodeText } from "../charset.js";
import { PeerLinkError } from "../errors.js";
import { fromBase64 } from "../messages.js";

/** @import { Reaction } from "../results.js" */
/** @import { TimelineMessage } from "./window.js" */

/**
 * @typedef {{id: string} & ({type: "edit", body: string, isText: boolean, at: number} | {type: "react" | "unreact", key: string}
 *     | {type: "retract"})} Change `body` is in Base64
 */

/** @typedef {Change & {error?: {code: string, message: string}}} SavedChange */
/** @typedef {{change: Change, applied: boolean, error?: PeerLinkError}} Entry */

const CHANGES_MAX = 1_000;
const BODY_CHARACTERS_MAX = 32 << 20;

/** The edits, reactions and retractions of a timeline, until the history shows them or the user discards them. */
export class PendingChanges {
  /** @type {Set<Entry>} */
  #entries = new Set();
  #host;

  /**
   * @param {{apply: (change: Change) => Promise<unknown>, applied: () => void, changed: () => void}} host `apply` keeps the order of its calls
   * @param {SavedChange[]} saved
   */
  constructor(host, saved) {
    this.#host = host;
    for (const { error, ...change } of saved) {
      if (!error) void this.#apply(change);
      else this.#entries.add({ change, applied: false, error: new PeerLinkError(error.code, error.message, { hint: "correct the change, or discard it" }) });
    }
  }

  /** @returns {SavedChange[]} */
  save() {
    const unapplied = [...this.#entries].filter(({ applied }) => !applied);
    return unapplied.map(({ change, error }) => ({ ...change, error: error && { code: error.code, message: error.message } }));
  }

  /**
   * Returns the messages as they will be after the changes.
   * @param {TimelineMessage[]} messages
   */
  over(messages) {
    const byId = new Map(messages.map((message) => [message.id, message]));
    for (const { change, applied, error } of this.#entries) {
      const message = byId.get(change.id);
      if (message) byId.set(change.id, error ? { ...message, error } : { ...changed(message, change), changing: message.changing || !applied });
    }
    return [...byId.values()];
  }

  /**
   * Resolves with whether the routers applied the change.
   * @param {Change} change
   */
  add(change) {
    this.#takeRefused(change.id);
    const characters = [...this.#entries].reduce((sum, entry) => sum + sizeOf(entry.change), sizeOf(change));
    if (this.#entries.size >= CHANGES_MAX || characters > BODY_CHARACTERS_MAX) {
      throw new PeerLinkError("OUTBOX_FULL", "the timeline has too many pending changes", { hint: "discard the failed ones", retryable: true });
    }
    return this.#apply(change);
  }

  /** @param {string} id of a message */
  async retry(id) {
    await Promise.all(this.#takeRefused(id).map((change) => this.#apply(change)));
  }

  /** @param {string} id of a message */
  discard(id) {
    this.#takeRefused(id);
    this.#host.changed();
  }

  /**
   * Runs a read of the history, and then forgets the changes that had been applied before it.
   * @param {() => Promise<void>} read
   */
  async during(read) {
    const shown = [...this.#entries].filter(({ applied }) => applied);
    await read();
    for (const entry of shown) this.#entries.delete(entry);
  }

  /** @param {string} id */
  #takeRefused(id) {
    const refused = [...this.#entries].filter(({ change, error }) => error && change.id === id);
    for (const entry of refused) this.#entries.delete(entry);
    return refused.map(({ change }) => change);
  }

  /** @param {Change} change */
  async #apply(change) {
    /** @type {Entry} */
    const entry = { change, applied: false };
    this.#entries.add(entry);
    this.#host.changed();
    try {
      await this.#host.apply(change);
      entry.applied = true;
      // A retry of an earlier edit would undo this one.
      for (const other of this.#entries) if (other.error && supersedes(change, other.change)) this.#entries.delete(other);
      this.#host.applied();
    } catch (error) {
      // After CLOSED, the timeline that loads the saved state applies it.
      if (Object(error).code !== "CLOSED") entry.error = /** @type {PeerLinkError} */ (error);
    }
    this.#host.changed();
    return entry.applied;
  }
}

/** @param {Change} change */
function sizeOf(change) {
  return change.type === "edit" ? change.body.length : 0;
}

/**
 * @param {Change} later
 * @param {Change} earlier
 */
function supersedes(later, earlier) {
  const target = (/** @type {Change} */ change) => ("key" in change ? `reaction ${plain(change.key)}` : change.type);
  return later.id === earlier.id && (later.type === "retract" || target(later) === target(earlier));
}

/**
 * Has no further effect on a message that already shows the change.
 * @param {TimelineMessage} message
 * @param {Change} change
 * @returns {TimelineMessage}
 */
function changed(message, change) {
  if (message.retracted) return message;
  if (change.type === "retract") return { ...message, retracted: true, text: "", body: new Uint8Array(), headers: {}, reactions: [] };
  if (change.type !== "edit") return { ...message, reactions: reacted(message.reactions, change.key, change.type === "react") };
  const body = fromBase64(change.body);
  return { ...message, body, text: decodeText(body, change.isText ? "" : message.contentType), editedAt: new Date(change.at) };
}

/**
 * @param {Reaction[]} reactions
 * @param {string} key
 * @param {boolean} mine
 */
function reacted(reactions, key, mine) {
  const known = reactions.find((reaction) => plain(reaction.key) === plain(key));
  if (!known) return mine ? [...reactions, { key, count: 1, mine }] : reactions;
  if (known.mine === mine) return reactions;
  return reactions.map((each) => (each === known ? { ...each, count: each.count + (mine ? 1 : -1), mine } : each)).filter(({ count }) => count > 0);
}

/**
 * Routers ignore the normalization form, the variation selectors and the stray invisible characters of a key. This removes the common ones.
 * @param {string} key
 */
function plain(key) {
  const visible = key.replace(/[\u00AD\u061C\u200B\u200E\u200F\u202A-\u202E\u2060-\u206F\uFEFF]|\uFE0E|\uFE0F/g, "");
  return visible.replace(/([!-~\p{Emoji}])(?:\u200C|\u200D)+$/u, "$1").normalize() || key;
}
