const PAUSE_MS = 100;
const RETRY_MS = 1_000;

/** Runs a load on request. Requests made during a run cause one more run, and a load that returns false is repeated later. */
export class Refresher {
  #load;
  #running = false;
  #due = false;
  #stopped = false;

  /** @param {() => Promise<boolean>} load must not reject */
  constructor(load) {
    this.#load = load;
  }

  async request() {
    this.#due = true;
    if (this.#running) return;
    this.#running = true;
    while (this.#due && !this.#stopped) {
      this.#due = false;
      const done = await this.#load();
      this.#due ||= !done;
      await new Promise((resolve) => setTimeout(resolve, done ? PAUSE_MS : RETRY_MS));
    }
    this.#running = false;
  }

  stop() {
    this.#stopped = true;
  }
}

/** Whether a read that failed with this error may succeed when it is repeated. */
export const isTemporary = (/** @type {any} */ error) => error?.retryable === true || error?.code === "OUTCOME_UNKNOWN";
