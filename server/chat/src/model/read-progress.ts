import type { Timeline } from "peerlink";

/** The part of a conversation that a list holds. */
export type Loaded = Pick<Timeline, "items" | "hasOlder" | "hasNewer">;

/** A user who has jumped over unread messages can see this many later ones before the app forgets the earliest. */
const SEEN_MAX = 5_000;

export const storedOf = ({ items }: Loaded) => items.filter((item) => !item.pending);

/**
 * How far the user has read a room or a thread. A read mark covers all earlier messages, so it can pass a message only
 * after that one has been on the screen.
 */
export class ReadProgress {
  /** No message up to this sequence is left to read. Undefined until the routers have reported their mark. */
  upTo: number | undefined;
  readonly #self: string;
  /** The messages after `upTo` that have been on the screen. */
  readonly #seen = new Set<number>();

  constructor(self: string) {
    this.#self = self;
  }

  /** Takes over a mark of the routers, which another device may have moved. A late report does no harm. */
  raise(sequence: number | undefined) {
    if (sequence === undefined || sequence <= (this.upTo ?? -1)) return;
    this.upTo = sequence;
    for (const seen of this.#seen) if (seen <= sequence) this.#seen.delete(seen);
  }

  see(sequences: number[]) {
    for (const sequence of sequences) if (sequence > (this.upTo ?? 0)) this.#seen.add(sequence);
    for (const earliest of this.#seen) if (this.#seen.size > SEEN_MAX) this.#seen.delete(earliest);
  }

  /** Moves `upTo` to just before the first message that the user has yet to see. */
  advance(loaded: Loaded) {
    if (!this.isReachedBy(loaded)) return;
    const end = this.firstUnseen(loaded) ?? Infinity;
    this.raise(storedOf(loaded).findLast(({ sequence }) => sequence < end)?.sequence);
  }

  /** Returns false if unread messages may lie before the loaded ones. */
  isReachedBy(loaded: Loaded) {
    if (this.upTo === undefined) return false;
    return !loaded.hasOlder || (storedOf(loaded)[0]?.sequence ?? 0) <= this.upTo + 1;
  }

  /** Returns the first loaded message from a sequence on that the user has yet to see. */
  firstUnseen(loaded: Loaded, from = 0) {
    const start = Math.max(from, (this.upTo ?? Infinity) + 1);
    return storedOf(loaded).find(
      ({ sequence, sender, retracted }) =>
        sequence >= start && sender !== this.#self && !retracted && !this.#seen.has(sequence),
    )?.sequence;
  }
}
