/** A JSON value in web storage. If the browser denies storage, the value lasts until the page is reloaded. */
export class Saved<T> {
  #area;
  #key;
  #fallback;

  constructor(area: "localStorage" | "sessionStorage", key: string, initial: T) {
    this.#area = area;
    this.#key = `peerlink.${key}`;
    this.#fallback = initial;
  }

  get value(): T {
    try {
      return JSON.parse(globalThis[this.#area].getItem(this.#key) ?? "null") ?? this.#fallback;
    } catch {
      return this.#fallback;
    }
  }

  set value(value) {
    try {
      if (value === undefined) globalThis[this.#area].removeItem(this.#key);
      else globalThis[this.#area].setItem(this.#key, JSON.stringify(value));
    } catch {
      this.#fallback = value;
    }
  }
}

/** Returns the keys in the local storage that start with this prefix, in the form that `Saved` takes. */
export function savedKeys(prefix: string) {
  try {
    return Object.keys(localStorage).flatMap((key) =>
      key.startsWith(`peerlink.${prefix}`) ? [key.slice("peerlink.".length)] : [],
    );
  } catch {
    return [];
  }
}

/** @param key in the local storage */
export function forget(key: string) {
  try {
    localStorage.removeItem(`peerlink.${key}`);
  } catch {
    // Nothing was stored.
  }
}
