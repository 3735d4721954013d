import { Saved } from "@peerlink/ui/saved.ts";
import { Store } from "@peerlink/ui/store.ts";

/** A room or a thread, as its list has it. */
interface Counted {
  key: string;
  unread: number;
  unreadMentions: number;
  firstUnread?: number;
}

/** By room or thread: the sequences of the seen mentions, and how many unread ones the routers last counted. */
type Seen = Record<string, { sequences: number[]; counted: number }>;

const PER_PLACE_MAX = 100;

/**
 * The mentions that the user has seen on this device, although the read mark still waits at an earlier message. The
 * badges leave them out.
 */
export class SeenMentions extends Store {
  readonly #saved: Saved<Seen>;
  #seen: Map<string, Seen[string]>;

  constructor(prefix: string) {
    super();
    this.#saved = new Saved<Seen>("localStorage", `${prefix}seen-mentions`, {});
    this.#seen = new Map(Object.entries(this.#saved.value));
  }

  has(key: string, sequence: number) {
    return this.#seen.get(key)?.sequences.includes(sequence) ?? false;
  }

  /** Returns an entry of a list with the counts for its badges. */
  subtractFrom<T extends Counted>(item: T): T {
    const seen = this.#seen.get(item.key)?.sequences.filter((each) => each >= (item.firstUnread ?? Infinity)).length;
    return seen
      ? { ...item, unread: item.unread - seen, unreadMentions: Math.max(0, item.unreadMentions - seen) }
      : item;
  }

  add({ key, unreadMentions, firstUnread = Infinity }: Counted, sequences: number[]) {
    const before = this.#seen.get(key)?.sequences ?? [];
    const added = sequences.filter((each) => each >= firstUnread && !before.includes(each));
    if (added.length === 0) return;
    this.#seen.set(key, { sequences: [...before, ...added].slice(-PER_PLACE_MAX), counted: unreadMentions });
    this.#save();
  }

  /**
   * Forgets what the mark has passed. If the count has fallen further, a seen mention may have been deleted. The others
   * then count again, so that none hides a mention that the user has not seen.
   */
  follow(items: readonly Counted[]) {
    for (const { key, unreadMentions, firstUnread = Infinity } of items) {
      const seen = this.#seen.get(key);
      if (!seen || seen.counted === unreadMentions) continue;
      const sequences = seen.sequences.filter((each) => each >= firstUnread);
      const isExplained = seen.counted - unreadMentions <= seen.sequences.length - sequences.length;
      if (isExplained && sequences.length > 0) this.#seen.set(key, { sequences, counted: unreadMentions });
      else this.#seen.delete(key);
      this.#save();
    }
  }

  #save() {
    this.#saved.value = Object.fromEntries(this.#seen);
    this.changed();
  }
}
