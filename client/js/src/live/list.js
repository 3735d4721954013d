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

  /**
   * @param {{live: import("./events.js").LiveEvents, isFullySignalled: () => boolean, notify: import("./observed.js").Notify}} host
   * @param {{loaded: boolean, hasMore: boolean, refresh: () => Promise<void>}} list
   * @param {{refreshMs: number | undefined, items: () => T[], catchUp: () => Promise<void>, isOutdated?: () => boolean,
   *     events: Omit<import("./events.js").Observer, "follows" | "missed" | "close">}} source
   */
  constructor(host, list, { refreshMs, items, catchUp, isOutdated, events }) {
    const refresh = () => void list.refresh();
    this.reads = new Reads({ catchUp, ended: () => this.observed.changed(), refresh, refreshMs, isFullySignalled: () => host.isFullySignalled() && !isOutdated?.() });
    this.observed = new Observed({ items, status: () => [list.loaded, list.hasMore, this.reads.error?.code], notify: host.notify });
    this.#unfollow = host.live.add({
      ...events,
      follows: () => true,
      countsChanged: refresh,
      missed: (_, watching) => {
        if (!(watching?.continued && this.reads.hasStarted)) refresh();
      },
      close: () => this.close(),
    });
  }

  close() {
    this.#unfollow();
    this.observed.close();
    this.reads.close();
  }
}
