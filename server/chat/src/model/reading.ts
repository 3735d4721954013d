import { Store, undoAll } from "@peerlink/ui/store.ts";
import type { ConversationItem, ThreadItem, Timeline } from "peerlink";
import type { Position } from "./places.ts";
import { type Loaded, type ReadProgress, storedOf } from "./read-progress.ts";
import { formatRoute } from "./routes.ts";
import type { ChatSession } from "./session.ts";
import type { TimelinePlace } from "./timelines.ts";

/** Where a list is to scroll. A new object scrolls again. */
export type Target =
  { kind: "end" } | { kind: "unread" | "linked" | "root"; sequence: number } | ({ kind: "position" } & Position);

/** A room or a thread, as far as reading it goes. */
export interface Readable {
  readonly conversation: string;
  /** The routers count no message up to this sequence as unread. Undefined if that is not known. */
  readonly readUpTo: number | undefined;
  readonly firstUnread: number | undefined;
  readonly listed: ConversationItem | ThreadItem | undefined;
  subscribe(listener: () => void): () => void;
}

/** While the user scrolls through unread messages, the routers get one mark in this time. */
const MARK_DELAY_MS = 500;

/**
 * An open list of messages: where it is, and what the user has read in it. The view reports what is on the screen, and
 * scrolls to `target`.
 */
export class Reading extends Store {
  readonly timeline: Timeline;
  /** The first message below the line "New". */
  line: number | undefined;
  target: Target | undefined;
  readonly #session: ChatSession;
  readonly #place: TimelinePlace;
  readonly #source: Readable;
  readonly #progress: ReadProgress;
  readonly #close: () => void;
  #loaded: Loaded;
  /** The address under which the position is remembered. */
  #address = "";
  /** The first message on the screen. Undefined while the list is on its way to a target. */
  #top: number | undefined;
  #isReturningToTop = false;
  #unsent: Set<string>;
  #markTimer: ReturnType<typeof setTimeout> | undefined;
  #hasLooked = false;

  /** @param linked the message that the address names */
  constructor(session: ChatSession, place: TimelinePlace, source: Readable, linked: Target | undefined) {
    super();
    this.#session = session;
    this.#place = place;
    this.#source = source;
    this.#progress = session.places.progressIn(place);
    this.#progress.raise(source.readUpTo);
    this.line = this.#firstUnread();
    this.target = this.#arrive(linked) ?? (this.line ? { kind: "unread", sequence: this.line } : undefined);
    const start = this.target && "sequence" in this.target ? this.#idOf(this.target.sequence) : undefined;
    const { timeline, close } = session.timelines.open(place, start);
    this.timeline = timeline;
    this.#loaded = snapshotOf(timeline);
    this.#unsent = unsentOf(timeline);
    this.#close = undoAll([
      timeline.subscribe(() => this.#update()),
      source.subscribe(() => this.#update()),
      session.copies.share(timeline),
      close,
    ]);
  }

  /** The messages to render. */
  get loaded() {
    return this.#loaded;
  }

  /** A list that follows new messages must not scroll this one out of the screen. */
  get nextUnseen() {
    return this.#progress.firstUnseen(this.#loaded, this.#top);
  }

  /** The first unread message, if the user has jumped over it. */
  get skipped() {
    const progress = this.#progress;
    const first = progress.isReachedBy(this.#loaded) ? progress.firstUnseen(this.#loaded) : this.#firstUnread();
    return first !== undefined && first < (this.#top ?? 0) ? first : undefined;
  }

  /** Follows a navigation that keeps this list open. */
  navigated(linked: Target | undefined) {
    const target = this.#arrive(linked);
    // The root of a thread that opens beside the list is no reason to move.
    if (target && !(target.kind === "root" && this.#holds(target.sequence))) this.jumpTo(target);
  }

  jumpTo(target: Target) {
    this.target = target;
    if (target.kind === "unread") this.line = target.sequence;
    this.#top = undefined;
    this.#isReturningToTop = false;
    this.#loaded = snapshotOf(this.timeline);
    if (target.kind === "end") void this.timeline.loadNewest();
    else if (!this.#holds(target.sequence)) void this.timeline.loadAround(this.#idOf(target.sequence));
    this.changed();
  }

  /** Goes to the end, and marks everything before it as read. */
  async skipToNewest() {
    this.jumpTo({ kind: "end" });
    await this.timeline.loadNewest();
    if (!this.timeline.hasNewer) this.#markRead(storedOf(this.timeline).at(-1)?.sequence);
  }

  /** Marks the messages above the screen as read, although the user has not seen them. */
  markSkippedRead() {
    this.#markRead(this.#top);
  }

  /** Notes where the list is. The view calls it once it has reached `target`. */
  movedTo(position: Position | undefined) {
    if (!position) return;
    const { skipped } = this;
    this.#top = position.sequence;
    this.#session.places.remember(this.#place, this.#address, position);
    if (skipped !== this.skipped) this.changed();
  }

  /** Notes that the user has these messages in front of their eyes. */
  see(sequences: number[]) {
    const { skipped } = this;
    this.#hasLooked = true;
    this.#progress.see(sequences);
    this.#advance();
    this.#noteMentions(sequences);
    if (skipped !== this.skipped) this.changed();
  }

  /** Moves the line to the messages that have arrived while the user was away, or that did not fit on the screen. */
  holdBack() {
    const first = this.#progress.firstUnseen(this.#loaded);
    if (first === undefined || first === this.line || !this.#progress.isReachedBy(this.#loaded)) return;
    this.line = first;
    this.changed();
  }

  close() {
    if (this.#markTimer) this.#sendMark();
    this.#close();
  }

  #idOf(sequence: number) {
    return `${this.#source.conversation}/${sequence}`;
  }

  #holds(sequence: number) {
    return storedOf(this.timeline).some((message) => message.sequence === sequence);
  }

  /** The routers' answer can lack a mark that is still on its way to them. */
  #firstUnread() {
    const { firstUnread } = this.#source;
    return firstUnread && Math.max(firstUnread, (this.#progress.upTo ?? 0) + 1);
  }

  /** Returns the target of the current navigation. Back returns to the position that the user left. */
  #arrive(linked: Target | undefined): Target | undefined {
    const { navigation, places } = this.#session;
    this.#address = formatRoute(navigation.route);
    const left = navigation.hasReturned ? places.positionAt(this.#place, this.#address) : undefined;
    return left ? { kind: "position", ...left } : linked;
  }

  #update() {
    const { timeline } = this;
    this.#progress.raise(this.#source.readUpTo);
    const unsent = unsentOf(timeline);
    const hasSent = [...unsent].some((key) => !this.#unsent.has(key));
    this.#unsent = unsent;
    if (hasSent) return this.jumpTo({ kind: "end" });
    if (this.#hasPassed(this.#top)) {
      // A flood has pushed the user's place out of the timeline. The old messages stay until it is back.
      if (!this.#isReturningToTop) void this.#returnTo(this.#top);
      return;
    }
    this.#isReturningToTop = false;
    this.#loaded = snapshotOf(timeline);
    const isOpening = !this.target && this.#top === undefined;
    const first = this.#firstUnread();
    if (isOpening && first && timeline.loaded) {
      // The list of conversations was out of date when the view opened.
      return this.jumpTo({ kind: "unread", sequence: first });
    }
    if (this.#hasLooked) this.#advance();
    this.changed();
  }

  #hasPassed(sequence: number | undefined): sequence is number {
    return sequence !== undefined && this.timeline.hasOlder && storedOf(this.timeline)[0]?.sequence > sequence;
  }

  async #returnTo(top: number) {
    this.#isReturningToTop = true;
    await this.timeline.loadAround(this.#idOf(top));
    // After a failure, the timeline repeats the jump by itself.
    if (!this.#isReturningToTop || this.timeline.error || !this.#hasPassed(top)) return this.changed();
    // The routers no longer have that message.
    this.#top = undefined;
    this.#update();
  }

  #advance() {
    const before = this.#progress.upTo;
    this.#progress.advance(this.#loaded);
    const { upTo } = this.#progress;
    if (upTo === undefined) return;
    const isAtEnd = !this.#loaded.hasNewer && upTo >= (storedOf(this.#loaded).at(-1)?.sequence ?? 0);
    if (isAtEnd) this.#sendMark();
    else if (upTo !== before) this.#markTimer ??= setTimeout(() => this.#sendMark(), MARK_DELAY_MS);
  }

  #noteMentions(seen: number[]) {
    const { name, blocked, seenMentions } = this.#session;
    const { listed } = this.#source;
    const mentions = storedOf(this.#loaded).filter(
      ({ sequence, sender, mentions }) =>
        mentions?.includes(name) && sender !== name && !blocked.has(sender) && seen.includes(sequence),
    );
    const waiting = mentions.map(({ sequence }) => sequence).filter((each) => each > (this.#progress.upTo ?? Infinity));
    if (listed) seenMentions.add(listed, waiting);
  }

  #markRead(upTo: number | undefined) {
    this.#progress.raise(upTo);
    this.#progress.advance(this.#loaded);
    this.#sendMark();
    this.changed();
  }

  #sendMark() {
    clearTimeout(this.#markTimer);
    this.#markTimer = undefined;
    this.timeline.markRead({ upTo: this.#progress.upTo ?? 0 });
  }
}

const snapshotOf = ({ items, hasOlder, hasNewer }: Loaded): Loaded => ({ items, hasOlder, hasNewer });

const unsentOf = ({ items }: Loaded) => new Set(items.filter(({ pending }) => pending).map(({ key }) => key));
