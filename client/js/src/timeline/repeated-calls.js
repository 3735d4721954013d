import { isTransient, outcomeUnknown, PeerLinkError } from "../errors.js";
import { backoff, sleep } from "../time.js";

/**
 * @typedef {object} Repetition
 * @property {number} until the time after which a repeat is not safe
 * @property {(until: Date | undefined) => void} waits called when a stated wait begins, and when it ends
 */

const RETRY_MIN_MS = 250;
const RETRY_MAX_MS = 10_000;

/** Repeats a timeline's writes after an outage or a rate limit. */
export class RepeatedCalls {
  #stalled;
  /** Ends the current backoffs. */
  #woken = new AbortController();
  #closed = new AbortController();

  /** @param {(error: PeerLinkError) => void} stalled called once for a call that is still interrupted at the longest delay */
  constructor(stalled) {
    this.#stalled = stalled;
  }

  /** Ends the current backoffs, but no wait that a server has stated. */
  wake() {
    this.#woken.abort();
    this.#woken = new AbortController();
  }

  /** From now on, an interrupted call fails with CLOSED. */
  close() {
    this.#closed.abort();
    this.wake();
  }

  /**
   * @template T
   * @param {() => Promise<T>} call must be safe to repeat
   * @param {Repetition} repetition
   * @returns {Promise<T>}
   */
  async run(call, { until, waits }) {
    for (let failures = 0; ; failures++) {
      const woken = this.#woken.signal;
      try {
        return await call();
      } catch (error) {
        if (!(error instanceof PeerLinkError) || !(isRateLimit(error) || isOutage(error))) throw error;
        if (failures === Math.ceil(Math.log2(RETRY_MAX_MS / RETRY_MIN_MS))) this.#stalled(error);
        if (error.retryAfterMs || isRateLimit(error)) {
          const delayMs = error.retryAfterMs ?? backoff(failures, RETRY_MIN_MS, RETRY_MAX_MS);
          waits(new Date(Date.now() + delayMs));
          await sleep(delayMs, this.#closed.signal);
          waits(undefined);
        } else if (!this.#closed.signal.aborted) {
          await sleep(backoff(failures, RETRY_MIN_MS, RETRY_MAX_MS), woken);
        }
        if (Date.now() > until) throw outcomeUnknown("it is too old to repeat", error);
        if (this.#closed.signal.aborted) throw closed();
      }
    }
  }
}

export function closed() {
  return new PeerLinkError("CLOSED", "the timeline was closed during an outage", { hint: "pass the result of save() to the next timeline" });
}

/** @param {unknown} error */
export function isRateLimit(error) {
  return error instanceof PeerLinkError && ["RATE_LIMITED", "FANOUT_LIMITED"].includes(error.code);
}

/**
 * A full inbox or an old cluster can last for days, so the user must learn of them.
 * @param {unknown} error
 */
export function isOutage(error) {
  return error instanceof PeerLinkError && isTransient(error) && error.code !== "UPGRADE_PENDING" && error.category !== "LIMITED";
}
