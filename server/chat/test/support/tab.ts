import type { Tab } from "../../src/model/tab.ts";

/** A tab whose history is a list. */
export class FakeTab implements Tab {
  entries: string[];
  #owners: (string | undefined)[] = [undefined];
  #listeners = new Set<(hasReturned: boolean) => void>();
  #storageListeners = new Set<(key: string | null) => void>();

  constructor(fragment = "") {
    this.entries = [`https://chat.example.com/chat/${fragment}`];
  }

  get url() {
    return new URL(this.entries[this.entries.length - 1]);
  }

  get owner() {
    return this.#owners.at(-1);
  }

  rewrite(url: string, entry: "push" | "replace", owner?: string) {
    const { href } = new URL(url, this.url);
    if (entry === "replace") this.#pop();
    this.entries.push(href);
    this.#owners.push(owner);
  }

  back() {
    this.#pop();
    this.#listeners.forEach((listener) => listener(true));
  }

  visit(url: string, entry: "push" | "replace") {
    this.rewrite(url, entry);
    this.#listeners.forEach((listener) => listener(false));
  }

  onFragmentChange(listener: (hasReturned: boolean) => void) {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  onStorageChange(listener: (key: string | null) => void) {
    this.#storageListeners.add(listener);
    return () => void this.#storageListeners.delete(listener);
  }

  /** Reports that another tab has changed the storage. */
  storageChanged() {
    this.#storageListeners.forEach((listener) => listener(null));
  }

  #pop() {
    this.entries.pop();
    this.#owners.pop();
  }
}
