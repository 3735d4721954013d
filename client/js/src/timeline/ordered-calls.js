import { isTransient, outcomeUnknown, PeerLinkError } from "../errors.js";
import { backoff, sleep } from "../time.js";

const RETRY_MIN_MS = 250;
const RETRY_MAX_MS = 10_000;

/** Makes a timeline's HTTP writes one at a time. An interrupted call is repeated before the next one starts, so none overtakes another. */
export class OrderedCalls {
  #stalled;
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();
  #pause = new AbortController();
  #closed = false;
  #abandoned = false;

  /** @param {(error: PeerLinkError) => void} stalled called once for a call that is still interrupted at the longest delay */
  constructor(stalled) {
    this.#stalled = stalled;
  }

  /**
   * @template T
   * @param {() => Promise<T>} call must be safe to repeat
   * @param {number} [repeatUntil] the time after which a repeat is not safe
   * @returns {Promise<T>}
   */
  run(call, repeatUntil = Infinity) {
    const result = this.#last.then(() => this.#repeat(call, repeatUntil));
    this.#last = result.catch(() => {});
    return result;
  }

  /** Ends the current backoff. */
  wake() {
    this.#pause.abort();
  }

  /** The calls continue until one is interrupted. It and the later ones then fail with CLOSED. */
  close() {
    this.#closed = true;
    this.wake();
  }

  /**
   * @template T
   * @param {() => Promise<T>} call
   * @param {number} repeatUntil
   */
  async #repeat(call, repeatUntil) {
    for (let failures = 0; !this.#abandoned; failures++) {
      this.#pause = new AbortController();
      try {
        return await call();
      } catch (error) {
        if (!isInterruption(error)) throw error;
        if (failures === Math.ceil(Math.log2(RETRY_MAX_MS / RETRY_MIN_MS))) this.#stalled(error);
        if (!this.#closed) await sleep(error.retryAfterMs ?? backoff(failures, RETRY_MIN_MS, RETRY_MAX_MS), this.#pause.signal);
        if (Date.now() > repeatUntil) throw outcomeUnknown("it is too old to repeat", error);
        this.#abandoned = this.#closed;
      }
    }
    throw new PeerLinkError("CLOSED", "the timeline was closed during an outage", { hint: "pass the result of save() to the next timeline" });
  }
}

/**
 * A full inbox or an old cluster can last for days, so the user must learn of them.
 * @param {unknown} error
 * @returns {error is PeerLinkError}
 */
function isInterruption(error) {
  if (!(error instanceof PeerLinkError && isTransient(error)) || error.code === "UPGRADE_PENDING") return false;
  return error.category !== "LIMITED" || error.code === "RATE_LIMITED";
}
