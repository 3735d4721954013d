import { isTemporary } from "@peerlink/ui/errors.ts";
import { Store } from "@peerlink/ui/store.ts";
import type { Timeline } from "peerlink";
import { fromStored, type Message, roomOf } from "./messages.ts";
import type { ChatSession } from "./session.ts";

/** Beyond this many copies, those that are not on the screen are dropped. */
const KEPT_MAX = 1_000;

/** A message outside its list, such as a quotation, the root of a thread or a search hit. */
export class Copy extends Store {
  readonly id: string;
  message: Message | undefined;
  /** The open timeline that has the message. It shows a change at once. */
  timeline: Timeline | undefined;
  error: unknown;
  readonly #read: () => Promise<Message | undefined>;
  #isStale: boolean;
  #isReading = false;

  constructor(id: string, known: Message | undefined, read: () => Promise<Message | undefined>) {
    super();
    this.id = id;
    this.message = known;
    this.#isStale = !known;
    this.#read = read;
  }

  /** False until it is known whether the user can read the message. */
  get isKnown() {
    return this.message !== undefined || (!this.#isStale && !this.#isReading);
  }

  /** A copy is kept current only while it has a listener. */
  override subscribe(listener: () => void) {
    const unsubscribe = super.subscribe(listener);
    void this.#refresh();
    return unsubscribe;
  }

  takeFrom(timelines: Iterable<Timeline>) {
    const { message, timeline } = this;
    const isThis = (item: Timeline["items"][number]): item is Message => !item.pending && item.id === this.id;
    this.timeline = [...timelines].find(({ items }) => items.some(isThis));
    this.message = this.timeline?.items.find(isThis) ?? message;
    if (timeline && !this.timeline) this.outdate();
    if (this.message !== message || this.timeline !== timeline) this.changed();
  }

  outdate() {
    this.#isStale = true;
    void this.#refresh();
  }

  /** The changes during a read share the next one. */
  async #refresh() {
    if (!this.#isStale || this.#isReading || this.timeline || !this.isObserved) return;
    this.#isStale = false;
    this.#isReading = true;
    try {
      const message = await this.#read();
      if (!this.timeline) this.message = message;
      this.error = undefined;
    } catch (error) {
      this.#isStale = true;
      this.error = error;
    }
    this.#isReading = false;
    this.changed();
    if (!this.error) await this.#refresh();
  }
}

/** Gives all views the same state of a message. */
export class Copies {
  readonly #session: ChatSession;
  readonly #copies = new Map<string, Copy>();
  readonly #timelines = new Set<Timeline>();

  constructor(session: ChatSession) {
    this.#session = session;
  }

  /** @param known the message as the caller has just read it */
  get(id: string, known?: Message) {
    const existing = this.#copies.get(id);
    if (existing) return existing;
    if (this.#copies.size >= KEPT_MAX) {
      for (const copy of this.#copies.values()) if (!copy.isObserved) this.#copies.delete(copy.id);
    }
    const copy = new Copy(id, known, () => this.#read(id));
    copy.takeFrom(this.#timelines);
    this.#copies.set(id, copy);
    return copy;
  }

  /** Lets the copies follow an open timeline. Returns its undo. */
  share(timeline: Timeline) {
    const update = () => this.#inRoom(timeline.name).forEach((copy) => copy.takeFrom(this.#timelines));
    // The routers report the reactions and the replies of a channel only while it has an open timeline.
    for (const copy of this.#inRoom(timeline.name)) if (!copy.isObserved) copy.outdate();
    this.#timelines.add(timeline);
    const unsubscribe = timeline.subscribe(update);
    return () => {
      unsubscribe();
      this.#timelines.delete(timeline);
      update();
    };
  }

  /** Notes that these messages may have changed: by default all of the room, or without a room those of any. */
  outdate(room?: string, ids?: string[]) {
    for (const copy of this.#inRoom(room)) if (ids?.includes(copy.id) ?? true) copy.outdate();
  }

  #inRoom(room: string | undefined) {
    return [...this.#copies.values()].filter(({ id }) => room === undefined || roomOf(id, this.#session.name) === room);
  }

  /** Unlike a single message, a page of the history has the reactions and the count of replies. */
  async #read(id: string) {
    const { http, name } = this.#session;
    const query = { before: Number(id.split("/")[1]) + 1, limit: 1, max_body: 0, states: true };
    try {
      const [found] = (await http.history(roomOf(id, name), query)).messages;
      return found?.id === id ? { ...fromStored(found), states: found.states } : undefined;
    } catch (error) {
      if (isTemporary(error)) throw error;
      return undefined;
    }
  }
}
