import { decodeText } from "../charset.js";
import { outcomeUnknown, PeerLinkError } from "../errors.js";
import { fromBase64 } from "../messages.js";
import { REPEATABLE_MS } from "./pending.js";
import { closed } from "./repeated-calls.js";

/** @import { Reaction } from "../results.js" */
/** @import { TimelineMessage } from "./window.js" */

/**
 * @typedef {{id: string, expiresAt?: number} & ({type: "edit", body: string, isText: boolean, at: number, version?: number}
 *     | {type: "react" | "unreact", key: string} | {type: "retract"})} Change `body` is in Base64
 */

/** @typedef {Change & {error?: {code: string, message: string}}} SavedChange */
/** @typedef {{change: Change, applied: boolean, error?: PeerLinkError, waitingUntil?: Date, ended?: Promise<unknown>}} Entry */

const CHANGES_MAX = 1_000;
const BODY_CHARACTERS_MAX = 32 << 20;

/**
 * The edits, reactions and retractions of a timeline, until the history shows them or the user discards them.
 * A change waits only for the earlier ones that it replaces: the edits of its message, or the reactions with its key.
 */
export class PendingChanges {
  /** @type {Set<Entry>} */
  #entries = new Set();
  #host;

  /**
   * @param {{writer: import("./writer.js").Writer, storedVersion: (id: string) => number, applied: () => void, changed: () => void}} host
   * @param {SavedChange[]} saved
   */
  constructor(host, saved) {
    this.#host = host;
    this.restore(saved);
  }

  /** @param {SavedChange[]} saved those that are already here are ignored */
  restore(saved) {
    const present = new Set([...this.#entries].map(({ change }) => keyOf(change)));
    for (const { error, ...change } of saved) {
      if (present.has(keyOf(change))) continue;
      if (error) this.#entries.add({ change, applied: false, error: new PeerLinkError(error.code, error.message, { hint: "correct the change, or discard it" }) });
      // The changes that version 0.5.0 saved have no expiry.
      else void this.#apply({ expiresAt: Date.now() + REPEATABLE_MS, ...change });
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
    for (const { change, applied, error, waitingUntil } of this.#entries) {
      const message = byId.get(change.id);
      if (message) byId.set(change.id, error ? { ...message, error } : { ...changed(message, change), changing: message.changing || !applied, ...(waitingUntil && { waitingUntil }) });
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
    return this.#apply(this.#stamped(change));
  }

  /** @param {string} id of a message */
  async retry(id) {
    await Promise.all(this.#takeRefused(id).map((change) => this.#apply(this.#stamped(change))));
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

  /**
   * An edit's version is its time, so that it cannot undo a later edit of another device. It also exceeds every version that this
   * device has seen, whatever its clock says.
   * @param {Change} change
   * @returns {Change}
   */
  #stamped(change) {
    const expiresAt = Date.now() + REPEATABLE_MS;
    if (change.type !== "edit") return { ...change, expiresAt };
    const earlier = [...this.#entries].map((entry) => (entry.change.type === "edit" && entry.change.id === change.id && entry.change.version) || 0);
    const version = Math.max(Date.now(), Math.max(this.#host.storedVersion(change.id), ...earlier) + 1);
    return { ...change, expiresAt, version: Math.min(version, Number.MAX_SAFE_INTEGER) };
  }

  /** @param {Change} change */
  async #apply(change) {
    const before = [...this.#entries].filter((other) => targetOf(other.change) === targetOf(change) && !other.applied && !other.error).at(-1);
    /** @type {Entry} */
    const entry = { change, applied: false };
    this.#entries.add(entry);
    this.#host.changed();
    entry.ended = this.#write(entry, before);
    await entry.ended;
    this.#host.changed();
    return entry.applied;
  }

  /**
   * @param {Entry} entry
   * @param {Entry | undefined} before
   */
  async #write(entry, before) {
    const { change } = entry;
    const { relay } = this.#host.writer;
    const until = change.expiresAt ?? Infinity;
    const waits = (/** @type {Date | undefined} */ waitingUntil) => {
      entry.waitingUntil = waitingUntil;
      this.#host.changed();
    };
    try {
      if (before) await before.ended;
      if (!this.#entries.has(entry)) return;
      if (before && this.#entries.has(before) && !before.applied && !before.error) throw closed();
      if (Date.now() > until) throw outcomeUnknown("it is too old to repeat");
      await this.#host.writer.change(change, relay, { until, waits });
      entry.applied = true;
      // A retry of an earlier edit would undo this one, and a retraction leaves nothing to change.
      const isSuperseded = (/** @type {Entry} */ other) => (change.type === "retract" ? other.change.id === change.id : other.error && targetOf(other.change) === targetOf(change));
      for (const other of this.#entries) if (!other.applied && isSuperseded(other)) this.#entries.delete(other);
      this.#host.applied();
    } catch (error) {
      // After CLOSED, the timeline that loads the saved state applies it.
      if (Object(error).code !== "CLOSED") entry.error = /** @type {PeerLinkError} */ (error);
    }
  }
}

/**
 * Returns what identifies a change among the saved ones.
 * @param {Change} change
 */
export function keyOf(change) {
  return [change.id, change.type, change.expiresAt, "key" in change ? change.key : "version" in change && change.version].join(" ");
}

/** @param {Change} change */
function sizeOf(change) {
  return change.type === "edit" ? change.body.length : 0;
}

/**
 * Returns what a change modifies. A change supersedes the earlier changes with the same target.
 * @param {Change} change
 */
function targetOf(change) {
  return `${change.id} ${"key" in change ? `reaction ${plain(change.key)}` : change.type}`;
}

/**
 * Has no further effect on a message that already shows the change.
 * @param {TimelineMessage} message
 * @param {Change} change
 * @returns {TimelineMessage}
 */
function changed(message, change) {
  if (message.retracted) return message;
  const whole = message.omittedBytes ? { ...message, omittedBytes: undefined } : message;
  if (change.type === "retract") return { ...whole, retracted: true, text: "", body: new Uint8Array(), headers: {}, reactions: [] };
  if (change.type !== "edit") return { ...message, reactions: reacted(message.reactions, change.key, change.type === "react") };
  const body = fromBase64(change.body);
  return { ...whole, body, text: decodeText(body, change.isText ? "" : message.contentType), editedAt: new Date(change.at) };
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
