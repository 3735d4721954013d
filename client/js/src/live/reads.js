import { isTransient } from "../errors.js";
import { positive } from "../options.js";
import { backoff } from "../time.js";

/** The events within this time share one read. */
const GATHER_MS = 100;
const RETRY_MIN_MS = 500;
const RETRY_MAX_MS = 10_000;
const REFRESH_MS = 60_000;
/** If signals report every change, a list reads only as a precaution. */
const SIGNALLED_REFRESH_MS = 60 * 60_000;
const WAITING_CHARACTERS_MAX = 1 << 20;

/**
 * @typedef {object} List
 * @property {() => Promise<void>} catchUp
 * @property {() => void} ended is called after each read
 * @property {() => unknown} refresh reads everything again
 * @property {number | undefined} refreshMs the application's option
 * @property {() => boolean} isFullySignalled whether an event reports every change
 */

/**
 * Runs the reads of a live list one at a time, so that each response is at least as new as the previous one. It applies pushed changes
 * between them.
 */
export class Reads {
  /** @type {import("../errors.js").PeerLinkError | undefined} why the last read failed */
  error;
  /** Whether a read has been requested. */
  hasStarted = false;
  #list;
  #last = Promise.resolve();
  /** @type {Map<string, Promise<void>>} the reads that a further request of the same kind can share */
  #shared = new Map();
  #failures = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #refreshTimer;
  /** @type {{changes: (() => void)[], characters: number} | undefined} present during a read */
  #waiting;
  #closed = false;

  /** @param {List} list */
  constructor(list) {
    this.#list = list;
    const { refreshMs } = list;
    let refreshedAt = Date.now();
    const tick = () => {
      if (refreshMs === undefined && !this.error && list.isFullySignalled() && Date.now() - refreshedAt < SIGNALLED_REFRESH_MS) return;
      refreshedAt = Date.now();
      list.refresh();
    };
    this.#refreshTimer = setInterval(tick, positive("refreshMs", refreshMs ?? REFRESH_MS));
  }

  /**
   * Applies a pushed change now, or after the current read, whose response may be older.
   * @template T
   * @param {T} change
   * @param {(change: T) => void} apply
   */
  between(change, apply) {
    const waiting = this.#waiting;
    if (!waiting) return apply(change);
    waiting.characters += JSON.stringify(change).length;
    if (waiting.characters <= WAITING_CHARACTERS_MAX) waiting.changes.push(() => apply(change));
    else this.#list.refresh();
  }

  /** Catches up after a short delay, which grows while reads fail. */
  catchUpSoon() {
    const delay = this.#failures === 0 ? GATHER_MS : (this.error?.retryAfterMs ?? backoff(this.#failures - 1, RETRY_MIN_MS, RETRY_MAX_MS));
    if (!this.#closed) this.#timer ??= setTimeout(() => this.catchUp(), delay);
  }

  catchUp() {
    return this.#enqueue("catch up", () => {
      // This read may miss what happens from now on.
      this.#shared.delete("catch up");
      clearTimeout(this.#timer);
      this.#timer = undefined;
      return this.#list.catchUp();
    });
  }

  /**
   * @param {string} kind the requests of one kind share a read until it ends
   * @param {() => Promise<void>} read
   */
  page(kind, read) {
    return this.#enqueue(kind, () => read().finally(() => this.#shared.delete(kind)));
  }

  close() {
    this.#closed = true;
    clearInterval(this.#refreshTimer);
    clearTimeout(this.#timer);
  }

  /**
   * @param {string} kind
   * @param {() => Promise<void>} read
   */
  #enqueue(kind, read) {
    this.hasStarted = true;
    const result = this.#shared.get(kind) ?? (this.#last = this.#last.then(() => this.#run(read)));
    this.#shared.set(kind, result);
    return result;
  }

  /** @param {() => Promise<void>} read */
  async #run(read) {
    if (this.#closed) return;
    const { changes } = (this.#waiting = { changes: /** @type {(() => void)[]} */ ([]), characters: 0 });
    try {
      await read();
      this.error = undefined;
      this.#failures = 0;
    } catch (error) {
      this.error = /** @type {import("../errors.js").PeerLinkError} */ (error);
      this.#failures++;
      if (isTransient(error)) this.catchUpSoon();
    }
    this.#waiting = undefined;
    if (!this.#closed) changes.forEach((apply) => apply());
    this.#list.ended();
  }
}
