import { isTemporary, Refresher } from "../lib/refresher.js";
import { Store } from "../lib/store.js";
import { sequenceOf } from "./message.js";

/** @typedef {{recipients: {peer: string, state: string, reason?: string}[], more: boolean}} Status */

const PARALLEL = 4;
const RECIPIENTS_MAX = 1_000;

/**
 * The recipients' states of the peer's own messages in one thread. The states always come from the routers' status query, and only for
 * messages on the screen. A receipt marks the states that it covers as stale.
 */
export class Statuses extends Store {
  #http;
  /** @type {Map<string, {status?: Status, stale: boolean, visible: boolean}>} by message id */
  #entries = new Map();
  #refresher = new Refresher(() => this.#loadStale());

  /** @param {import("peerlink").HttpApi} http */
  constructor(http) {
    super();
    this.#http = http;
  }

  /** @param {string} id */
  get(id) {
    return this.#entries.get(id)?.status;
  }

  /**
   * @param {string} id
   * @param {boolean} visible
   */
  setVisible(id, visible) {
    const entry = this.#entries.get(id) ?? { stale: true, visible };
    entry.visible = visible;
    this.#entries.set(id, entry);
    if (visible && entry.stale) void this.#refresher.request();
  }

  /** @param {string} id */
  forget(id) {
    this.#entries.delete(id);
  }

  invalidate(firstSequence = 0, lastSequence = Infinity) {
    for (const [id, entry] of this.#entries) entry.stale ||= sequenceOf(id) >= firstSequence && sequenceOf(id) <= lastSequence;
    void this.#refresher.request();
  }

  close() {
    this.#refresher.stop();
  }

  async #loadStale() {
    const due = [...this.#entries].filter(([, entry]) => entry.stale && entry.visible);
    let done = true;
    const work = async () => {
      for (let next = due.pop(); next; next = due.pop()) {
        const [id, entry] = next;
        if (!entry.visible) continue;
        entry.stale = false;
        try {
          entry.status = await this.#http.status(id, { limit: RECIPIENTS_MAX });
          this.changed();
        } catch (error) {
          if (!isTemporary(error)) continue;
          entry.stale = true;
          done = false;
          return;
        }
      }
    };
    await Promise.all(Array.from({ length: PARALLEL }, work));
    return done;
  }
}
