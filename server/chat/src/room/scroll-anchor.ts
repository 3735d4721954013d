import type { Position } from "../model/places.ts";

const END_TOLERANCE_PX = 24;
/** A message that a list stops at keeps this much room above it, for the line "New". */
const STOP_MARGIN_PX = 56;

const sequenceOf = (message: Element) => Number(message.getAttribute("data-id")?.split("/")[1]);

/** The root of a thread stands above its list of replies, and is not one of them. */
const messagesIn = (scroller: HTMLElement) => [...scroller.querySelectorAll("ol [data-id]")];

export const rowOf = (scroller: HTMLElement, sequence: number) =>
  scroller.querySelector(`ol [data-id$="/${sequence}"]`);

/** Returns the messages whose last line is on the screen. */
export function visibleIn(scroller: HTMLElement) {
  const box = scroller.getBoundingClientRect();
  const [top, bottom] = [Math.max(box.top, 0), Math.min(box.bottom, innerHeight)];
  const isVisible = (message: Element) => bottomOf(message) > top && bottomOf(message) <= bottom + END_TOLERANCE_PX / 2;
  return messagesIn(scroller).filter(isVisible).map(sequenceOf);
}

/** The top of a message can move, because it loses its heading when an older one joins its block. */
const bottomOf = (message: Element) => message.getBoundingClientRect().bottom;

/**
 * Keeps a message list at its end, or keeps the same message in the same place while others are added and removed
 * around it.
 */
export class ScrollAnchor {
  atEnd = true;
  /** Whether the rendered list ends with the conversation's newest message. */
  complete = true;
  /** The first message that starts on the screen. */
  #message: Element | undefined;
  /** Its distance from the top of the list's content. */
  #offset = 0;
  #scrollTop = 0;
  #height = 0;

  get position(): Position | undefined {
    return this.#message && { sequence: sequenceOf(this.#message), offset: this.#offset - this.#scrollTop };
  }

  /** Returns true if something other than this object has scrolled the list. */
  hasMoved(scroller: HTMLElement) {
    return scroller.scrollTop !== this.#scrollTop;
  }

  record(scroller: HTMLElement) {
    const { scrollTop, scrollHeight, clientHeight } = scroller;
    // A list that has grown under a reader at its end is still at its end.
    const stayed =
      this.atEnd && scrollTop >= this.#scrollTop && (scrollHeight > this.#height || scrollTop === this.#scrollTop);
    this.atEnd = this.complete && (stayed || scrollHeight - scrollTop - clientHeight < END_TOLERANCE_PX);
    const { top } = scroller.getBoundingClientRect();
    const messages = messagesIn(scroller);
    this.#message = messages.find((message) => message.getBoundingClientRect().top >= top) ?? messages.at(-1);
    this.#offset = this.#message ? bottomOf(this.#message) - top + scrollTop : 0;
    this.#scrollTop = scrollTop;
    this.#height = scrollHeight;
  }

  /**
   * Keeps the position after the content has changed. Returns true if the list has stopped following its end.
   * @param stop a message that must stay on the screen or below it
   */
  restore(scroller: HTMLElement, stop?: Element | null) {
    const followed = this.atEnd;
    if (this.atEnd && this.complete) {
      const end = scroller.scrollHeight - scroller.clientHeight;
      const limit = stop ? scroller.scrollTop + this.#distanceTo(scroller, stop) - STOP_MARGIN_PX : end;
      scroller.scrollTop = Math.max(Math.min(limit, end), scroller.scrollTop);
      this.atEnd = end - scroller.scrollTop < END_TOLERANCE_PX;
    } else if (this.#message?.isConnected) {
      const shift = bottomOf(this.#message) - scroller.getBoundingClientRect().top + scroller.scrollTop - this.#offset;
      if (Math.abs(shift) >= 0.5) scroller.scrollTop = this.#scrollTop + shift;
    }
    this.record(scroller);
    return followed && !this.atEnd;
  }

  showEnd(scroller: HTMLElement) {
    this.atEnd = true;
    this.restore(scroller);
  }

  /** Returns a message to the offset of a `position`. */
  showAgain(scroller: HTMLElement, message: Element, offset: number) {
    scroller.scrollTop += bottomOf(message) - scroller.getBoundingClientRect().top - offset;
    this.atEnd = false;
    this.record(scroller);
  }

  /**
   * Scrolls an element to a position on the screen.
   * @param share of the list's height that lies above the element
   */
  show(scroller: HTMLElement, element: Element, share: number) {
    scroller.scrollTop += this.#distanceTo(scroller, element) - share * scroller.clientHeight;
    this.atEnd = false;
    this.record(scroller);
  }

  #distanceTo(scroller: HTMLElement, element: Element) {
    return element.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
  }
}
