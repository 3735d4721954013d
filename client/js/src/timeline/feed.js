import { number, toJson } from "../messages.js";

/**
 * @typedef {object} Follower
 * @property {string[]} conversations the ids that the timeline's name can stand for
 * @property {(message: import("../results.js").StoredMessage) => void} message
 * @property {(statesFrom?: number) => void} outdated the argument is the first message whose states may have changed
 * @property {() => void} retracted
 * @property {() => void} missed any event may have been lost
 * @property {() => void} close
 */

/** Passes a session's events to its open timelines as they arrive, whatever the subscription's handler is doing. */
export class Feed {
  /** @type {Set<Follower>} */
  #followers = new Set();

  /** @param {Follower} follower */
  add(follower) {
    this.#followers.add(follower);
    return () => void this.#followers.delete(follower);
  }

  /** @param {import("../wire.js").Frame} frame */
  receive({ deliveries, signal }) {
    if (this.#followers.size === 0) return;
    if (signal?.watching) this.#followers.forEach((follower) => follower.missed());
    if (signal?.sent) this.#messages(signal.sent);
    for (const follower of this.#of(signal?.changed ?? signal?.group_changed ?? signal?.sent)) follower.outdated();
    for (const { messages, receipt, notice, gap } of deliveries?.deliveries ?? []) {
      if (messages) this.#messages(messages);
      if (gap) this.#followers.forEach((follower) => follower.missed());
      for (const follower of this.#of(receipt)) follower.outdated(number(receipt?.from_sequence));
      for (const follower of this.#of(notice)) {
        if (notice?.retraction) follower.retracted();
        else follower.outdated();
      }
    }
  }

  /**
   * A session gets no signal for its own sends.
   * @param {string} conversation
   */
  sent(conversation) {
    for (const follower of this.#of({ conversation })) follower.outdated();
  }

  close() {
    this.#followers.forEach((follower) => follower.close());
  }

  /** @param {import("../wire.js").Messages} run */
  #messages(run) {
    for (const follower of this.#of(run)) for (const index of run.bodies.keys()) follower.message(toJson(run, index));
  }

  /** @param {{conversation: string} | undefined} event */
  #of(event) {
    return event ? [...this.#followers].filter(({ conversations }) => conversations.includes(event.conversation)) : [];
  }
}
