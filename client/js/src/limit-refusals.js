/** @import { PeerLinkError } from "./errors.js" */

/** A client finds a router with room sooner than this. */
const REPORT_MS = 2_000;

/** Notes the attempts that routers refuse for lack of room, so that the application learns why it waits. */
export class LimitRefusals {
  /** @type {PeerLinkError | undefined} */
  latest;
  #firstAt = 0;
  #reported = false;

  /**
   * @param {PeerLinkError} error
   * @returns {boolean} true once, when the refusals have lasted for a while
   */
  record(error) {
    if (error.code !== "OVERLOADED" && error.code !== "TOO_MANY_SESSIONS") return false;
    if (!this.latest) this.#firstAt = performance.now();
    this.latest = error;
    const due = !this.#reported && performance.now() - this.#firstAt >= REPORT_MS;
    this.#reported ||= due;
    return due;
  }
}
