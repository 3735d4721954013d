import { positive } from "../options.js";
import { Observed } from "./observed.js";
import { Reads } from "./reads.js";

/**
 * Keeps a paged list current. It reads again after missed events and on a timer, and notifies the listeners after each read.
 * @template {{key: string}} T
 */
export class LiveList {
  /** @type {Observed<T>} */
  observed;
  reads;
  #unfollow;
  #refreshTimer;

  /**
   * @param {{live: import("./events.js").LiveEvents, notify: import("./observed.js").Notify}} host
   * @param {{loaded: boolean, hasMore: boolean, refresh: () => Promise<void>}} list
   * @param {{refreshMs: number, items: () => T[], catchUp: () => Promise<void>,
   *     events: Omit<import("./events.js").Observer, "follows" | "missed" | "close">}} source
   */
  constructor(host, list, { refreshMs, items, catchUp, events }) {
    positive("refreshMs", refreshMs);
    this.reads = new Reads({ catchUp, ended: () => this.observed.changed() });
    this.observed = new Observed({ items, status: () => [list.loaded, list.hasMore, this.reads.error?.code], notify: host.notify });
    this.#unfollow = host.live.add({ ...events, follows: () => true, missed: () => void list.refresh(), close: () => this.close() });
    this.#refreshTimer = setInterval(() => list.refresh(), refreshMs);
  }

  close() {
    this.#unfollow();
    this.observed.close();
    this.reads.close();
    clearInterval(this.#refreshTimer);
  }
}
