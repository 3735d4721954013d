import type { StoredMessage, Timeline } from "peerlink";
import { fromStored } from "../../src/model/messages.ts";
import { stored } from "./session.ts";

export const range = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** A timeline of the channel "books", which records what is asked of it. */
export class FakeTimeline {
  name = "books";
  items: Timeline["items"] = [];
  loaded = true;
  hasOlder = false;
  hasNewer = false;
  marks: number[] = [];
  jumps: string[] = [];
  #listeners = new Set<() => void>();

  subscribe = (listener: () => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  /** Holds these messages of a channel that has messages up to `end`. */
  hold(first: number, last: number, end = last, fields: (sequence: number) => Partial<StoredMessage> = () => ({})) {
    this.items = range(first, last).map((sequence) => fromStored(stored(`books/${sequence}`, fields(sequence))));
    this.hasOlder = first > 1;
    this.hasNewer = last < end;
    this.#listeners.forEach((listener) => listener());
  }

  markRead({ upTo }: { upTo: number }) {
    this.marks.push(upTo);
  }

  loadAround(id: string) {
    this.jumps.push(id);
    return new Promise(() => {});
  }

  async loadNewest() {}
}
