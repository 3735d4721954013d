import { isTransient } from "../errors.js";
import { backoff } from "../time.js";

/** The events within this time share one read. */
const GATHER_MS = 100;
const RETRY_MIN_MS = 500;
const RETRY_MAX_MS = 10_000;

/** Runs the reads of a live list one at a time, so that each response is at least as new as the previous one. */
export class Reads {
  /** @type {import("../errors.js").PeerLinkError | undefined} why the last read failed */
  error;
  #list;
  #last = Promise.resolve();
  /** @type {Map<string, Promise<void>>} the reads that a further request of the same kind can share */
  #shared = new Map();
  #failures = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #closed = false;

  /** @param {{catchUp: () => Promise<void>, ended: () => void}} list `ended` is called after each read */
  constructor(list) {
    this.#list = list;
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
    clearTimeout(this.#timer);
  }

  /**
   * @param {string} kind
   * @param {() => Promise<void>} read
   */
  #enqueue(kind, read) {
    const result = this.#shared.get(kind) ?? (this.#last = this.#last.then(() => this.#run(read)));
    this.#shared.set(kind, result);
    return result;
  }

  /** @param {() => Promise<void>} read */
  async #run(read) {
    if (this.#closed) return;
    try {
      await read();
      this.error = undefined;
      this.#failures = 0;
    } catch (error) {
      this.error = /** @type {import("../errors.js").PeerLinkError} */ (error);
      this.#failures++;
      if (isTransient(error)) this.catchUpSoon();
    }
    this.#list.ended();
  }
}
