import { requireHandler } from "../handlers.js";

/** @typedef {<T>(listener: (value: T) => unknown, value: T) => unknown} Notify calls a listener, and reports its failure */

/**
 * The items of a live list and their listeners. The array and each item keep their identity while their content stays the same.
 * @template {{key: string}} T
 */
export class Observed {
  #source;
  /** @type {Set<(items: readonly T[]) => unknown>} */
  #listeners = new Set();
  /** @type {readonly T[]} */
  #items = [];
  /** @type {unknown} */
  #status;
  #stale = true;
  #notifying = false;

  /** @param {{items: () => T[], status: () => unknown, notify: Notify}} source a change of `status` also replaces the array */
  constructor(source) {
    this.#source = source;
  }

  get items() {
    if (!this.#stale) return this.#items;
    this.#stale = false;
    const previous = new Map(this.#items.map((item) => [item.key, item]));
    const items = this.#source.items().map((item) => (isEqual(previous.get(item.key), item) ? (previous.get(item.key) ?? item) : item));
    const status = this.#source.status();
    const isSame = items.length === this.#items.length && items.every((item, index) => item === this.#items[index]);
    if (!isSame || !isEqual(status, this.#status)) this.#items = items;
    this.#status = status;
    return this.#items;
  }

  /** @param {(items: readonly T[]) => unknown} listener */
  subscribe(listener) {
    requireHandler(listener);
    this.#listeners.add(listener);
    this.#source.notify(listener, this.items);
    return () => void this.#listeners.delete(listener);
  }

  /** The changes of one task share a notification. */
  changed() {
    this.#stale = true;
    if (this.#notifying) return;
    this.#notifying = true;
    queueMicrotask(() => {
      this.#notifying = false;
      this.#listeners.forEach((listener) => this.#source.notify(listener, this.items));
    });
  }

  close() {
    this.#listeners.clear();
  }
}

/**
 * @param {any} a
 * @param {any} b
 * @returns {boolean}
 */
function isEqual(a, b) {
  if (Object.is(a, b)) return true;
  if (!a || !b || typeof a !== "object" || typeof b !== "object" || a instanceof Error) return false;
  if (a instanceof Date) return b instanceof Date && Object.is(a.getTime(), b.getTime());
  if (a instanceof Uint8Array) return b instanceof Uint8Array && a.length === b.length && a.every((byte, index) => byte === b[index]);
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && isEqual(a[key], b[key]));
}
