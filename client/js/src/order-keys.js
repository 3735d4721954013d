/**
 * The order keys whose handlers run in one worker. A handler can outlive its lease, and the routers may then lease its key's next job to
 * the same worker.
 */
export class OrderKeys {
  /** @type {Map<string, Set<(granted: boolean) => void>>} for each held key, the jobs that wait for it, oldest first */
  #held = new Map();
  /** The number of jobs that wait for a key. */
  waiting = 0;

  /**
   * @param {string} key
   * @returns {boolean} false if another job holds the key
   */
  take(key) {
    if (this.#held.has(key)) return false;
    this.#held.set(key, new Set());
    return true;
  }

  /**
   * @param {string} key a held key
   * @param {AbortSignal} signal
   * @returns {Promise<boolean>} true once the caller holds the key, and false after an abort or `endWaits`
   */
  wait(key, signal) {
    const line = this.#held.get(key);
    return new Promise((resolve) => {
      const giveUp = () => end(false);
      const end = (/** @type {boolean} */ granted) => {
        line?.delete(end);
        this.waiting--;
        signal.removeEventListener("abort", giveUp);
        resolve(granted);
      };
      line?.add(end);
      this.waiting++;
      signal.addEventListener("abort", giveUp);
      if (signal.aborted) giveUp();
    });
  }

  /**
   * Passes a held key to the oldest job that waits for it, or else frees it.
   * @param {string} key
   * @returns {boolean} true if a job got the key
   */
  pass(key) {
    const [next] = this.#held.get(key) ?? [];
    if (next) next(true);
    else this.#held.delete(key);
    return Boolean(next);
  }

  endWaits() {
    for (const line of this.#held.values()) for (const end of line) end(false);
  }
}
