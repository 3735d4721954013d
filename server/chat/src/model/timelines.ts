import { Store } from "@peerlink/ui/store.ts";
import type { PeerLinkClient, Timeline, TimelineOptions } from "peerlink";
import { nextOrder, type Records } from "./records.ts";

/** A room without its replies, or one of its threads. */
export interface TimelinePlace {
  name: string;
  thread: number | "none";
}

/** The record of a send or a change that the routers have not accepted. */
interface Unsent {
  place: TimelinePlace;
  order: number;
  write: Timeline["unfinished"][number];
}

interface Held {
  timeline: Timeline;
  place: TimelinePlace;
  /** How many views and sends need it. */
  users: number;
  /** The error of each unfinished write when it was last saved, by the write's key. */
  saved: Map<string, string | undefined>;
}

/** Another tab has this long to finish its write alone. */
const ADOPTION_MS = 3_000;

const isSame = (one: TimelinePlace, other: TimelinePlace) => one.name === other.name && one.thread === other.thread;
const recordOf = (key: string) => `unsent.${key}`;

/**
 * The open timelines, and those with unfinished sends or changes. The latter keep running after the user has left their
 * room. Each unfinished write is a record, which the next page and every other tab continue. If several repeat it, its
 * key makes it arrive once.
 */
export class Timelines extends Store {
  readonly #client: PeerLinkClient;
  readonly #records: Records;
  readonly #options: TimelineOptions;
  readonly #held = new Set<Held>();
  readonly #unsubscribe: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: PeerLinkClient, records: Records, functions: Pick<TimelineOptions, "send" | "edit">) {
    super();
    this.#client = client;
    this.#records = records;
    this.#options = { ...functions, threads: "apart", typing: true, maxBody: 0 };
    this.#unsubscribe = records.subscribe(() => this.#follow(ADOPTION_MS));
    // Version 0.8.0 saved whole timelines.
    for (const { key, value } of records.list<{ place?: TimelinePlace; saved?: string }>("outbox.")) {
      if (value.place) this.#settle(this.#hold(value.place, { saved: value.saved }));
      records.set(key, false);
    }
    this.#follow(-Infinity);
  }

  /**
   * Returns the timeline of a place, and the function to call when its view closes.
   * @param around as for `client.timeline`
   */
  open(place: TimelinePlace, around?: string) {
    const waiting = [...this.#held].find((held) => held.users === 0 && isSame(held.place, place));
    if (waiting) void (around ? waiting.timeline.loadAround(around) : waiting.timeline.loadNewest());
    const held = waiting ?? this.#hold(place, { around });
    const close = this.keep(held.timeline);
    this.#adopt(held, this.#unsent());
    return { timeline: held.timeline, close };
  }

  /** The messages that the routers have refused, in whichever room. */
  get refused() {
    const all = [...this.#held].flatMap(({ timeline }) =>
      timeline.items.filter((item) => item.pending && item.error && !item.repeats).map((item) => ({ timeline, item })),
    );
    // Two timelines can hold the same write.
    return [...new Map(all.map((each) => [each.item.key, each])).values()];
  }

  /** Keeps a timeline open until the returned function is called, even if its view closes. */
  keep(timeline: Timeline) {
    const held = [...this.#held].find((each) => each.timeline === timeline);
    let isKept = true;
    if (held) held.users++;
    return () => {
      if (!held || !isKept) return;
      isKept = false;
      held.users--;
      this.#settle(held);
    };
  }

  /** Saves what is unfinished now, because the page may be closed before a timeline reports its change. */
  save() {
    this.#held.forEach((held) => this.#settle(held));
  }

  close() {
    this.save();
    this.#unsubscribe();
    clearTimeout(this.#timer);
  }

  #hold({ name, thread }: TimelinePlace, start: Pick<TimelineOptions, "saved" | "around">) {
    const timeline = this.#client.timeline(name, { ...this.#options, thread, ...start });
    const held: Held = { timeline, place: { name, thread }, users: 1, saved: new Map() };
    this.#held.add(held);
    // The first call comes at once, and must not close the timeline.
    timeline.subscribe(() => this.#settle(held));
    held.users = 0;
    return held;
  }

  #unsent() {
    const all = this.#records.list<Unsent>(recordOf("")).map(({ value }) => value);
    return all.sort((one, other) => one.order - other.order);
  }

  #adopt({ timeline, place, saved }: Held, unsent: Unsent[]) {
    const writes = unsent.filter((each) => isSame(each.place, place) && !saved.has(each.write.key));
    for (const { write } of writes) saved.set(write.key, write.error);
    if (writes.length > 0) timeline.adopt(writes.map(({ write }) => write));
  }

  /** Drops the failed writes that were ended elsewhere, and continues those that have waited for this long. */
  #follow(ageMs: number) {
    if (this.#client.state === "closed") return;
    const unsent = this.#unsent();
    const due = unsent.filter(({ order }) => Date.now() - order >= ageMs);
    for (const { place } of due) if (![...this.#held].some((held) => isSame(held.place, place))) this.#hold(place, {});
    for (const held of this.#held) {
      this.#adopt(held, due);
      for (const key of held.saved.keys()) if (!this.#records.get(recordOf(key))) held.timeline.discard(key);
    }
    clearTimeout(this.#timer);
    if (due.length < unsent.length) this.#timer = setTimeout(() => this.#follow(ageMs), ADOPTION_MS / 3);
  }

  #settle(held: Held) {
    const { timeline, place, saved } = held;
    const writes = timeline.unfinished;
    held.saved = new Map(writes.map(({ key, error }) => [key, error]));
    for (const write of writes) {
      const record = this.#records.get<Unsent>(recordOf(write.key));
      const isDue = saved.has(write.key) ? record && saved.get(write.key) !== write.error : !record;
      if (isDue) this.#records.set(recordOf(write.key), { place, order: record?.order ?? nextOrder(), write });
    }
    if ([...saved.values(), ...held.saved.values()].some(Boolean)) this.changed();
    const ended = [...saved.keys()].filter((key) => !held.saved.has(key));
    for (const key of ended) this.#records.set(recordOf(key), false);
    // Another timeline of this tab may have the same writes.
    if (ended.length > 0) this.#records.changed();
    if (writes.length === 0 && held.users === 0 && this.#held.delete(held)) timeline.close();
  }
}
