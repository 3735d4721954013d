import { forget, Saved, savedKeys } from "@peerlink/ui/saved.ts";
import type { PeerLinkClient, Timeline, TimelineOptions } from "peerlink";

/** A room without its replies, or one of its threads. */
export interface TimelinePlace {
  name: string;
  thread: number | "none";
}

interface Held {
  timeline: Timeline;
  key: string;
  isOpen: boolean;
  isSaved: boolean;
}

/** A browser gives each site about five million characters. */
const SAVED_LENGTH_MAX = 1_500_000;

const isUnfinished = (timeline: Timeline) => timeline.items.some((item) => item.pending || item.changing || item.error);

/**
 * The open timelines, and those with unfinished sends or changes. The latter keep running after the user has left their
 * room, and are saved in the browser. The next page takes them over. If their tab is still open, both repeat a send,
 * and its key makes it arrive once.
 */
export class Timelines {
  #client;
  #options;
  #prefix;
  #held: Set<Held> = new Set();

  /** @param storage the prefix of the user's saved values */
  constructor(client: PeerLinkClient, storage: string, functions: Pick<TimelineOptions, "send" | "edit">) {
    this.#client = client;
    this.#prefix = `${storage}outbox.`;
    this.#options = { ...functions, threads: "apart" as const, typing: true, maxBody: 0 };
    for (const key of savedKeys(this.#prefix)) {
      const { place, saved } = new Saved<{ place?: TimelinePlace; saved?: string }>("localStorage", key, {}).value;
      forget(key);
      if (place) this.#settle(this.#hold(place, { saved }));
    }
  }

  /**
   * Returns the timeline of a place, and the function to call when its view closes.
   * @param around as for `client.timeline`
   */
  open(place: TimelinePlace, around?: string) {
    const waiting = [...this.#held].find(
      ({ timeline, isOpen }) => !isOpen && timeline.name === place.name && timeline.thread === place.thread,
    );
    if (waiting) void (around ? waiting.timeline.loadAround(around) : waiting.timeline.loadNewest());
    const held = waiting ?? this.#hold(place, { around });
    held.isOpen = true;
    const close = () => {
      held.isOpen = false;
      this.#settle(held);
    };
    return { timeline: held.timeline, close };
  }

  /** Saves what is unfinished now, because the page may be closed before a timeline reports its change. */
  save() {
    this.#held.forEach((held) => this.#settle(held));
  }

  #hold({ name, thread }: TimelinePlace, start: Pick<TimelineOptions, "saved" | "around">) {
    const timeline = this.#client.timeline(name, { ...this.#options, thread, ...start });
    const held = {
      timeline,
      key: this.#prefix + crypto.getRandomValues(new Uint32Array(2)).join("-"),
      isOpen: true,
      isSaved: false,
    };
    this.#held.add(held);
    timeline.subscribe(() => this.#settle(held));
    held.isOpen = false;
    return held;
  }

  #settle(held: Held) {
    const { timeline, key } = held;
    if (isUnfinished(timeline)) {
      const place = { name: timeline.name, thread: timeline.thread };
      new Saved("localStorage", key, {}).value = { place, saved: timeline.save({ maxLength: SAVED_LENGTH_MAX }) };
      held.isSaved = true;
      return;
    }
    if (held.isSaved) forget(key);
    held.isSaved = false;
    if (!held.isOpen && this.#held.delete(held)) timeline.close();
  }
}
