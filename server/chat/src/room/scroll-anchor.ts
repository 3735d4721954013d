const END_TOLERANCE_PX = 24;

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

  record(scroller: HTMLElement) {
    const { scrollTop, scrollHeight, clientHeight } = scroller;
    // A list that has grown under a reader at its end is still at its end.
    const stayed =
      this.atEnd && scrollTop >= this.#scrollTop && (scrollHeight > this.#height || scrollTop === this.#scrollTop);
    this.atEnd = this.complete && (stayed || scrollHeight - scrollTop - clientHeight < END_TOLERANCE_PX);
    const { top } = scroller.getBoundingClientRect();
    const messages = [...scroller.querySelectorAll("[data-id]")];
    this.#message = messages.find((message) => message.getBoundingClientRect().top >= top) ?? messages.at(-1);
    this.#offset = this.#message ? bottomOf(this.#message) - top + scrollTop : 0;
    this.#scrollTop = scrollTop;
    this.#height = scrollHeight;
  }

  restore(scroller: HTMLElement) {
    if (this.atEnd && this.complete) {
      scroller.scrollTop = scroller.scrollHeight;
    } else if (this.#message?.isConnected) {
      const shift = bottomOf(this.#message) - scroller.getBoundingClientRect().top + scroller.scrollTop - this.#offset;
      if (Math.abs(shift) >= 0.5) scroller.scrollTop = this.#scrollTop + shift;
    }
    this.record(scroller);
  }

  /**
   * Scrolls an element to a position on the screen.
   * @param share of the list's height that lies above the element
   */
  show(scroller: HTMLElement, element: Element, share: number) {
    scroller.scrollTop +=
      element.getBoundingClientRect().top - scroller.getBoundingClientRect().top - share * scroller.clientHeight;
    this.atEnd = false;
    this.record(scroller);
  }
}
