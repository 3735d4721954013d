/** @import { Entry, TimelineMessage } from "./window.js" */

/** Finds the open streams whose writer has gone silent, for example because it crashed. */
export class SilentStreams {
  #limitMs;
  #changed;
  /** @type {Map<string, {editedAt: string, updatedAt: number}>} the open streams by id */
  #open = new Map();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #closed = false;

  /**
   * @param {number} limitMs
   * @param {() => void} changed
   */
  constructor(limitMs, changed) {
    this.#limitMs = limitMs;
    this.#changed = changed;
  }

  /**
   * Notes the streams' progress. The device's clock may be wrong, so the routers' time counts only for a stream that is new to the list.
   * @param {Entry[]} entries
   */
  observe(entries) {
    const now = Date.now();
    const known = this.#open;
    this.#open = new Map();
    for (const { json, message } of entries) {
      if (message.stream !== "open") continue;
      const editedAt = json.edited_at ?? json.sent_at;
      const before = known.get(json.id);
      const isSame = before && Date.parse(before.editedAt) === Date.parse(editedAt);
      this.#open.set(json.id, isSame ? before : { editedAt, updatedAt: before ? now : Math.min(now, Date.parse(editedAt)) });
    }
    const next = Math.min(...[...this.#open.values()].map(({ updatedAt }) => updatedAt + this.#limitMs - now).filter((ms) => ms > 0));
    clearTimeout(this.#timer);
    if (next < Infinity && !this.#closed) this.#timer = setTimeout(this.#changed, next);
  }

  /**
   * @param {TimelineMessage} message
   * @returns {TimelineMessage}
   */
  marked(message) {
    const updatedAt = this.#open.get(message.id)?.updatedAt ?? Infinity;
    return Date.now() - updatedAt >= this.#limitMs ? { ...message, stream: "interrupted" } : message;
  }

  close() {
    this.#closed = true;
    clearTimeout(this.#timer);
  }
}
