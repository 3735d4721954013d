import { storedOf } from "../model/read-progress.ts";
import type { Reading, Target } from "../model/reading.ts";
import { rowOf, ScrollAnchor, visibleIn } from "./scroll-anchor.ts";

/** After new messages have counted as seen, they stay on the screen for this long before the next ones do. */
const GLANCE_MS = 400;

/** Scrolls a list of messages as its `Reading` asks, and tells that what the user has in front of their eyes. */
export class ReadingScroller {
  readonly anchor = new ScrollAnchor();
  readonly #reading: Reading;
  readonly #element: HTMLElement;
  readonly #onMoved: () => void;
  readonly #listening = new AbortController();
  readonly #resizing = new ResizeObserver(() => this.update());
  #reached: Target | undefined;
  /** The messages in the last painted frame, if the user was watching. */
  #painted: number[] = [];
  #frame = 0;
  #glance: { timer: ReturnType<typeof setTimeout>; isDue: boolean } | undefined;

  constructor(reading: Reading, element: HTMLElement, onMoved: () => void) {
    this.#reading = reading;
    this.#element = element;
    this.#onMoved = onMoved;
    const options = { signal: this.#listening.signal };
    element.addEventListener("scroll", () => this.#onScroll(), options);
    addEventListener("focus", () => this.#lookSoon(), options);
    document.addEventListener("visibilitychange", () => this.#lookSoon(), options);
    // An embedding page can scroll the whole list into view.
    addEventListener("scroll", () => this.#lookSoon(), { ...options, capture: true });
    for (const observed of [element, ...element.children]) this.#resizing.observe(observed);
  }

  /** Call it just before the rows change, because a scroll event can be a frame late. */
  record() {
    this.#followUser();
    this.anchor.record(this.#element);
  }

  /** Call it after each render. */
  update() {
    const { anchor } = this;
    const [reading, element] = [this.#reading, this.#element];
    if (element.clientHeight === 0) return;
    this.#followUser();
    anchor.complete = !reading.loaded.hasNewer;
    if (reading.target && !this.#hasArrived && this.#scrollTo(reading.target)) {
      this.#reached = reading.target;
    } else {
      const { nextUnseen } = reading;
      const wasFollowing = anchor.atEnd;
      const hasStopped = anchor.restore(element, nextUnseen ? rowOf(element, nextUnseen) : undefined);
      if (this.#hasArrived && (hasStopped || (wasFollowing && !this.#isWatched))) reading.holdBack();
    }
    this.#moved();
    this.#lookSoon();
  }

  close() {
    this.#listening.abort();
    this.#resizing.disconnect();
    clearTimeout(this.#glance?.timer);
    cancelAnimationFrame(this.#frame);
  }

  get #hasArrived() {
    return this.#reading.target === this.#reached;
  }

  get #isWatched() {
    return !document.hidden && document.hasFocus() && getComputedStyle(this.#element).visibility === "visible";
  }

  get #isReading() {
    return this.#hasArrived && this.#isWatched;
  }

  /** Returns false while the timeline has yet to reach the target. */
  #scrollTo(target: Target): boolean {
    const { loaded } = this.#reading;
    const element = this.#element;
    if (target.kind === "end") {
      if (!loaded.hasNewer) this.anchor.showEnd(element);
      return !loaded.hasNewer;
    }
    const messages = storedOf(loaded);
    const rows = messages.flatMap(({ sequence }) =>
      sequence >= target.sequence ? (rowOf(element, sequence) ?? []) : [],
    );
    if (messages.length === 0 || (loaded.hasOlder && messages[0].sequence > target.sequence)) return false;
    if (rows.length === 0) return this.#scrollTo({ kind: "end" });
    const line = target.kind === "unread" ? element.querySelector(".unread-line") : undefined;
    if (target.kind === "position") this.anchor.showAgain(element, rows[0], target.offset);
    else this.anchor.show(element, line ?? rows[0], target.kind === "linked" ? 0.3 : 0.1);
    return true;
  }

  #onScroll() {
    this.record();
    this.#moved();
  }

  /** A user who scrolls on is done with what was on the screen, however briefly. */
  #followUser() {
    if (!this.anchor.hasMoved(this.#element) || !this.#isReading) return;
    this.#reading.see(this.#painted);
    this.#lookSoon();
  }

  #moved() {
    const { timeline, loaded } = this.#reading;
    const { scrollTop, scrollHeight, clientHeight } = this.#element;
    this.#onMoved();
    if (this.#hasArrived) this.#reading.movedTo(this.anchor.position);
    if (timeline.error || loaded.items !== timeline.items || clientHeight === 0) return;
    if (scrollTop < clientHeight / 2) void timeline.loadOlder();
    if (scrollHeight - scrollTop < 1.5 * clientHeight) void timeline.loadNewer();
  }

  /** Looks just before the next paint, so that no badge flashes up for a message on the screen. */
  #lookSoon() {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => this.#look());
  }

  #look() {
    this.#painted = this.#isReading ? visibleIn(this.#element) : [];
    if (this.#painted.length === 0) return;
    if (this.#glance) return void (this.#glance.isDue = true);
    const end = () => {
      if (this.#glance?.isDue) this.#lookSoon();
      this.#glance = undefined;
    };
    this.#glance = { timer: setTimeout(end, GLANCE_MS), isDue: false };
    this.#reading.see(this.#painted);
  }
}
