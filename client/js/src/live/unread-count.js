/** @typedef {{unread: number, unreadMentions: number, firstUnread: number | undefined, unreadIsMinimum: boolean}} Counts */
/** @typedef {{sequence: number, isMention: boolean}} Unread */

const RECENT_MAX = 200;
/** @type {Counts} */
const NONE = { unread: 0, unreadMentions: 0, firstUnread: undefined, unreadIsMinimum: false };

/**
 * The unread messages of a conversation: the numbers that the routers last reported, and each message that has arrived since. A read mark or
 * a retraction among the latter needs no read. Immutable.
 */
export class UnreadCount {
  #earlier;
  #earlierUpTo;
  #recent;

  /**
   * @param {Counts} earlier
   * @param {number} earlierUpTo the last message that those numbers may include
   * @param {Unread[]} [recent]
   */
  constructor(earlier = NONE, earlierUpTo = 0, recent = []) {
    this.#earlier = earlier;
    this.#earlierUpTo = earlierUpTo;
    this.#recent = recent;
  }

  /** @returns {Counts} */
  get counts() {
    const { unread, unreadMentions, firstUnread, unreadIsMinimum } = this.#earlier;
    return {
      unread: unread + this.#recent.length,
      unreadMentions: unreadMentions + this.#recent.filter(({ isMention }) => isMention).length,
      firstUnread: firstUnread ?? this.#recent[0]?.sequence,
      unreadIsMinimum,
    };
  }

  /** @param {Unread} message */
  with(message) {
    if (this.#recent.length === RECENT_MAX) return new UnreadCount(this.counts, message.sequence - 1, [message]);
    return new UnreadCount(this.#earlier, this.#earlierUpTo, [...this.#recent, message]);
  }

  /**
   * Returns undefined if only the routers can tell.
   * @param {number} mark
   */
  after(mark) {
    if (mark < this.#earlierUpTo && this.#mayInclude(mark)) return undefined;
    const recent = this.#recent.filter(({ sequence }) => sequence > mark);
    return new UnreadCount(mark < this.#earlierUpTo ? this.#earlier : NONE, this.#earlierUpTo, recent);
  }

  /**
   * Returns undefined if only the routers can tell.
   * @param {number} retracted
   */
  without(retracted) {
    if (retracted <= this.#earlierUpTo && this.#mayInclude(retracted)) return undefined;
    return new UnreadCount(this.#earlier, this.#earlierUpTo, this.#recent.filter(({ sequence }) => sequence !== retracted));
  }

  /** @param {number} upTo */
  #mayInclude(upTo) {
    return upTo >= (this.#earlier.firstUnread ?? (this.#earlier.unread > 0 || this.#earlier.unreadIsMinimum ? 0 : Infinity));
  }
}
