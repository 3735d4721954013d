const END_TOLERANCE_PX = 24;

/** The top of a message can move, because it loses its heading when an older one joins its block. */
const bottomOf = (/** @type {HTMLElement} */ message) => message.offsetTop + message.offsetHeight;

/** Keeps a message list at its end, or keeps the same message in the same place while others are added and removed around it. */
export class ScrollAnchor {
  atEnd = true;
  /** @type {HTMLElement | undefined} the first message on the screen */
  #message;
  #bottom = 0;
  #scrollTop = 0;

  /**
   * @param {HTMLElement} scroller
   * @param {boolean} complete whether the list ends with the conversation's newest message
   */
  record(scroller, complete) {
    const { scrollTop, scrollHeight, clientHeight } = scroller;
    this.atEnd = complete && scrollHeight - scrollTop - clientHeight < END_TOLERANCE_PX;
    const messages = /** @type {NodeListOf<HTMLElement>} */ (scroller.querySelectorAll("[data-id]"));
    this.#message = [...messages].find((message) => message.offsetTop >= scrollTop);
    this.#bottom = this.#message ? bottomOf(this.#message) : 0;
    this.#scrollTop = scrollTop;
  }

  /** @param {HTMLElement} scroller */
  restore(scroller) {
    // A render can come between the user's scrolling and its event.
    const leftEnd = scroller.scrollTop < Math.min(this.#scrollTop, scroller.scrollHeight - scroller.clientHeight) - END_TOLERANCE_PX;
    if (this.atEnd && !leftEnd) {
      scroller.scrollTop = scroller.scrollHeight;
    } else if (this.#message?.isConnected && bottomOf(this.#message) !== this.#bottom) {
      scroller.scrollTop = this.#scrollTop + bottomOf(this.#message) - this.#bottom;
    }
  }
}
