import type { Tab } from "../../src/model/tab.ts";

/** A tab whose history is a list. */
export class FakeTab implements Tab {
  entries: string[];
  #listeners = new Set<() => void>();

  constructor(fragment = "") {
    this.entries = [`https://chat.example.com/chat/${fragment}`];
  }

  get url() {
    return new URL(this.entries[this.entries.length - 1]);
  }

  rewrite(url: string, entry: "push" | "replace") {
    const { href } = new URL(url, this.url);
    if (entry === "replace") this.entries.pop();
    this.entries.push(href);
  }

  visit(url: string, entry: "push" | "replace") {
    this.rewrite(url, entry);
    this.#listeners.forEach((listener) => listener());
  }

  onFragmentChange(listener: () => void) {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  onStorageChange() {
    return () => {};
  }
}
