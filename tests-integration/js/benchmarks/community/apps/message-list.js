// Stands in for the app's list of messages and its ReadingScroller, on a screen of a fixed number of rows.
import { storedOf } from "../../../../../server/chat/src/model/read-progress.ts";

/** @import { People } from "../../../../../server/chat/src/model/people.ts" */
/** @import { Reading, Target } from "../../../../../server/chat/src/model/reading.ts" */
/** @import { Screen } from "../types.js" */

const ROWS = 20;
const FRAME_MS = 16;
/** As in ReadingScroller: after messages have counted as seen, the next ones wait for this long. */
const GLANCE_MS = 400;

export class MessageList {
  #reading;
  #people;
  #isFocused;
  #screen;
  /** @type {Reading["loaded"]["items"] | undefined} */
  #items;
  /** @type {Set<number>} the sequences that have a row */
  #rendered = new Set();
  /** @type {Target | undefined} */
  #reached;
  /** @type {number[]} the sequences on the screen */
  #visible = [];
  #isLookDue = false;
  #glanceEndsAt = 0;

  /**
   * @param {Reading} reading
   * @param {People} people
   * @param {boolean} isFocused
   * @param {Screen} screen
   */
  constructor(reading, people, isFocused, screen) {
    this.#reading = reading;
    this.#people = people;
    this.#isFocused = isFocused;
    this.#screen = screen;
  }

  show() {
    const reading = this.#reading;
    reading.timeline.subscribe(() => this.#render());
    reading.subscribe(() => this.#render());
    this.#people.subscribe(() => {
      for (const { sender } of storedOf(reading.loaded)) this.#people.nameOf(sender);
    });
  }

  #render() {
    const { loaded, target } = this.#reading;
    if (loaded.items === this.#items && target === this.#reached) return;
    this.#items = loaded.items;
    const messages = storedOf(loaded);
    for (const { sequence, sender, text } of messages) {
      if (this.#rendered.has(sequence)) continue;
      this.#rendered.add(sequence);
      this.#people.nameOf(sender);
      this.#screen.shown(text);
    }
    this.#scroll(messages.map(({ sequence }) => sequence));
    if (this.#isFocused) this.#lookSoon();
    else this.#reading.holdBack();
  }

  /**
   * Follows the end, but keeps the first unseen message on the screen unless the target is the end.
   * @param {number[]} sequences
   */
  #scroll(sequences) {
    const reading = this.#reading;
    const { target, timeline } = reading;
    const isJumpToEnd = target !== this.#reached && target?.kind === "end";
    this.#reached = target;
    if (sequences.length === 0) return;
    const lastTop = Math.max(0, sequences.length - ROWS);
    const unseen = isJumpToEnd ? -1 : sequences.indexOf(reading.nextUnseen ?? 0);
    const top = unseen < 0 ? lastTop : Math.min(unseen, lastTop);
    this.#visible = sequences.slice(top, top + ROWS);
    reading.movedTo({ sequence: sequences[top], offset: 0 });
    if (top === lastTop && timeline.hasNewer && !timeline.error) void timeline.loadNewer();
  }

  #lookSoon() {
    if (this.#isLookDue || this.#visible.length === 0) return;
    this.#isLookDue = true;
    setTimeout(() => this.#look(), Math.max(FRAME_MS, this.#glanceEndsAt - performance.now()));
  }

  #look() {
    const reading = this.#reading;
    this.#isLookDue = false;
    this.#glanceEndsAt = performance.now() + GLANCE_MS;
    reading.see(this.#visible);
    if (reading.nextUnseen === undefined) return;
    // More has arrived than fits on the screen, and the member scrolls on.
    this.#scroll(storedOf(reading.loaded).map(({ sequence }) => sequence));
    this.#lookSoon();
  }
}
