import { isTransient, PeerLinkError } from "./errors.js";
import { backoff, sleep } from "./time.js";

/** @import { Content, Sent } from "./messages.js" */

/**
 * One running call of a handler.
 * @typedef {object} Handling
 * @property {Content} message
 * @property {() => Promise<void>} [verify] throws if the reply must not be sent
 * @property {() => boolean} hasEnded whether the message needs no reply any longer
 * @property {boolean} [expired] set once a reply has waited for the message's whole time to live
 */

const CHECK_MS = 100;

/** Lets the reply of a running handler wait out temporary refusals, so that its work is not repeated. */
export class Replies {
  #host;
  /** @type {WeakMap<object, Handling>} */
  #running = new WeakMap();

  /** @param {{isClosed: () => boolean, report: (error: PeerLinkError) => void}} host */
  constructor(host) {
    this.#host = host;
  }

  /**
   * Calls the handler. Until it ends, replies to the message wait.
   * @param {Handling} handling
   * @param {() => unknown} handler
   */
  async during(handling, handler) {
    this.#running.set(handling.message, handling);
    try {
      return await handler();
    } finally {
      this.#running.delete(handling.message);
    }
  }

  /**
   * @param {object} message
   * @param {(isWanted?: () => boolean) => Promise<Sent>} send waits for its outcome beyond the request timeout while `isWanted` holds
   */
  async send(message, send) {
    const handling = this.#running.get(message);
    if (!handling) return send();
    const deadline = performance.now() + handling.message.expiresAt.getTime() - handling.message.sentAt.getTime();
    const isWanted = () => {
      handling.expired ||= performance.now() >= deadline;
      return !handling.expired && !handling.hasEnded() && this.#running.get(message) === handling;
    };
    for (let failures = 0; ; failures++) {
      try {
        return await send(isWanted);
      } catch (error) {
        // A wanted reply has an unknown outcome only if the routers forgot its session. A second run would also repeat it.
        if (!(error instanceof PeerLinkError && isTransient(error)) || this.#host.isClosed() || !isWanted()) throw error;
        if (failures === 0) this.#host.report(error);
        const due = performance.now() + (error.retryAfterMs ?? backoff(failures, 100, 5_000));
        while (performance.now() < due && isWanted() && !this.#host.isClosed()) await sleep(Math.min(CHECK_MS, due - performance.now()));
        await handling.verify?.();
        if (!isWanted()) throw error;
      }
    }
  }
}
