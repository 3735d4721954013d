import { PeerLinkError } from "./errors.js";

const REMEMBERED_MAX = 1_000;

/** Passes the cancellations of leased jobs to the abort signals of a client's workers. A cancellation can overtake its job. */
export class Cancellations {
  /** @type {Map<AbortController, string>} the ids of the running jobs. After a lost lease, one job can run twice. */
  #running = new Map();
  /** @type {Set<string>} the ids of the latest cancelled jobs, which are never leased again */
  #cancelled = new Set();

  /** @param {string} id */
  record(id) {
    if (this.#cancelled.add(id).size > REMEMBERED_MAX) this.#cancelled.delete(this.#cancelled.values().next().value ?? "");
    for (const [stop, running] of this.#running) if (running === id) abort(id, stop);
  }

  /**
   * Aborts the controller when the job is cancelled, or at once if it already is.
   * @param {string} id
   * @param {AbortController} stop
   * @returns {() => void} ends the watch
   */
  watch(id, stop) {
    if (this.#cancelled.has(id)) abort(id, stop);
    this.#running.set(stop, id);
    return () => void this.#running.delete(stop);
  }
}

/**
 * Whether a handler threw because its job was cancelled.
 * @param {unknown} thrown
 * @param {AbortSignal} signal
 */
export function isCancellation(thrown, { reason }) {
  return reason?.code === "CANCELLED" && (thrown === reason || /** @type {Error | undefined} */ (thrown)?.name === "AbortError");
}

/**
 * @param {string} id
 * @param {AbortController} stop
 */
function abort(id, stop) {
  stop.abort(new PeerLinkError("CANCELLED", `the job ${id} was cancelled`, { hint: "stop working on the job" }));
}
