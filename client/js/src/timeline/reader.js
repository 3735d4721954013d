import { isTransient, PeerLinkError } from "../errors.js";
import { parseId } from "../messages.js";
import { firstUnreadOf } from "../unread.js";

/** @typedef {{to: number | "unread"}} Jump `to` is a sequence */

const PAGE = 50;
const PAGE_MAX = 1_000;
/** After this many pages of changes, reloading is cheaper. */
const CHANGE_PAGES_MAX = 3;

/** Fills a window from the history. Calls must not overlap: each response is then at least as new as the previous one. */
export class HistoryReader {
  /** @type {string | null | undefined} undefined until the window is loaded, and null if it was saved without a revision */
  revision;
  /** @type {Jump | undefined} where the next catch-up moves the window. Replacing it discards the pages that are in progress for it. */
  jump;
  /** @type {string | undefined} the id of the message at which the last jump arrived */
  anchor;
  /** Whether the router pushes the conversation's position, so that the window knows its end. */
  isPushed = false;
  /** How many events have added or changed a placeholder since the last read of them. */
  placeholdersOutdated = 0;
  #http;
  #name;
  #window;
  #isApart;
  #repliesCountedUpTo = 0;

  /**
   * @param {import("../http.js").HttpApi} http
   * @param {string} name
   * @param {import("./window.js").MessageWindow} window
   * @param {{maxBody?: number, isApart?: boolean}} [options] `isApart` if threads have their own unread messages
   */
  constructor(http, name, window, { maxBody, isApart = false } = {}) {
    this.#isApart = isApart;
    /** The part of each query that limits the bodies. */
    this.bodies = maxBody === undefined ? {} : { max_body: maxBody };
    this.#http = http;
    this.#name = name;
    this.#window = window;
  }

  /**
   * Returns false if the window needs another catch-up.
   * @param {number} rereadFrom the first message to read again for its states
   */
  async catchUp(rereadFrom) {
    const window = this.#window;
    try {
      while (this.jump) {
        const { lastLive } = window;
        // A jump drops the live messages that arrive meanwhile, and does not look for hidden replies.
        if (await this.#tryJump(this.jump)) return window.hasNewer || (window.lastLive === lastLive && window.thread !== "none");
      }
      const { placeholdersOutdated } = this;
      const end = window.thread === "none" && !window.hasNewer ? await this.#lastSequence() : 0;
      const hasUpdated = Boolean(this.revision) && (await this.#update(rereadFrom));
      if (!hasUpdated) {
        await this.#reload(window.hasNewer ? window.last + 1 : undefined, window.entries.length + PAGE);
      }
      // A reply to a placeholder is not among the changes.
      const mayHaveReplies = end > this.#repliesCountedUpTo && window.entries.some(({ json }) => json.placeholder);
      if (hasUpdated && (placeholdersOutdated > 0 || mayHaveReplies)) {
        await this.#reload(window.hasNewer ? window.last + 1 : undefined, window.entries.length + PAGE);
      }
      this.placeholdersOutdated -= placeholdersOutdated;
      this.#repliesCountedUpTo = end;
      if (window.entries.length === 0 && (window.hasOlder || window.hasNewer)) await this.newest();
      window.complete(end);
      return true;
    } catch (error) {
      if (hasCode(error, "UNKNOWN_CONVERSATION")) {
        this.revision = undefined;
        window.hasOlder = window.hasNewer = false;
        window.replaceAfter(0, { messages: [], more: false }, window.ask());
      }
      throw error;
    }
  }

  async older() {
    const { first: before, hasOlder, capacity } = this.#window;
    if (!hasOlder || before === 0) return;
    const page = await this.#page({ before, limit: Math.min(PAGE, capacity), states: true });
    // Live messages may have pushed the first one out.
    if (this.#window.first === before) this.#window.prepend(page);
  }

  async newer() {
    const { verified: after, hasNewer, capacity } = this.#window;
    if (!hasNewer) return;
    if (!this.revision) return this.newest();
    const asked = this.#window.ask();
    const page = await this.#page({ after, limit: Math.min(PAGE, capacity), states: true });
    this.#window.hasNewer = page.more;
    this.#window.replaceAfter(after, page, asked);
  }

  newest() {
    return this.#reload(undefined, PAGE);
  }

  /**
   * Reads a page of the window's thread. It continues after empty pages, so only the last page can be empty.
   * @param {import("../http.js").HistoryQuery} query
   */
  async #page(query) {
    const { thread } = this.#window;
    const direction = query.after === undefined ? "before" : "after";
    let page = await this.#http.history(this.#name, { ...query, ...this.bodies, thread });
    while (page.messages.length === 0 && page.next) page = await this.#http.history(this.#name, { ...query, ...this.bodies, thread, [direction]: page.next });
    this.#window.learnRoot(page.messages);
    return page;
  }

  async #lastSequence() {
    if (this.isPushed) return this.#window.lastLive;
    const [last] = (await this.#http.history(this.#name, { limit: 1, ...this.bodies })).messages;
    return last ? parseId(last.id).sequence : 0;
  }

  /**
   * Returns false if the jump was replaced or cancelled, and leaves the window as it was. After a temporary failure, the jump stays due.
   * @param {Jump} jump
   */
  async #tryJump(jump) {
    try {
      const target = jump.to === "unread" ? await this.#firstUnread() : jump.to;
      const asked = this.#window.ask();
      const { older, newer } = await this.#pagesAround(target);
      if (this.jump !== jump) return false;
      this.jump = undefined;
      this.#window.moveTo(older, newer, asked);
      // The earlier of the two revisions, so that the next catch-up covers a change between the reads.
      this.revision = newer.revision;
      this.anchor = target === undefined ? undefined : (newer.messages[0] ?? older.messages.at(-1))?.id;
      return true;
    } catch (error) {
      if (this.jump !== jump) return false;
      if (!isTransient(error)) this.jump = undefined;
      throw error;
    }
  }

  /** Returns the sequence of the first unread message, or undefined if there is none. */
  async #firstUnread() {
    const { thread } = this.#window;
    if (this.#isApart && thread !== "none") return (await this.#http.thread(`${this.#name}/${thread}`, this.bodies)).first_unread ?? undefined;
    for (let after; ; ) {
      const { conversations, cursor } = await this.#http.conversations({ after, limit: PAGE_MAX, ...this.bodies, ...(this.#isApart && { threads: "apart" }) });
      const found = conversations.find(({ name }) => name === this.#name);
      if (found || !cursor) return found && firstUnreadOf(found);
      after = cursor;
    }
  }

  /** @param {number | undefined} target undefined for the end of the conversation */
  async #pagesAround(target) {
    const count = Math.min(PAGE, this.#window.capacity);
    const beyondTheEnd = (/** @type {unknown} */ error) => (hasCode(error, "BAD_ID") ? undefined : Promise.reject(error));
    const newer = target ? await this.#page({ after: target - 1, limit: Math.ceil(count / 2), states: true }).catch(beyondTheEnd) : undefined;
    const older = await this.#page({ before: newer && target, limit: Math.max(1, count - (newer?.messages.length ?? 0)), states: true });
    return { older, newer: newer ?? { ...older, messages: [], more: false } };
  }

  /**
   * Reads the new messages, and the changes if there are any. Returns false if the window must be reloaded.
   * @param {number} rereadFrom
   */
  async #update(rereadFrom) {
    const window = this.#window;
    const { last, hasNewer, capacity } = window;
    const query = { before: hasNewer ? last + 1 : undefined, limit: Math.min(2 * capacity + PAGE, PAGE_MAX), states: true };
    try {
      for (let after = Math.min(window.verified, rereadFrom - 1); ; after = window.verified) {
        const asked = window.ask();
        const page = await this.#page({ ...query, after });
        window.replaceAfter(after, page, asked);
        if (!page.more) return page.revision === this.revision || (await this.#readChanges());
        // Nothing of the old window is left, so the rest of the backlog can be skipped.
        if (window.first > last) return false;
      }
    } catch (error) {
      if (hasCode(error, "BAD_REQUEST", "REVISION_EXPIRED", "BAD_ID")) return false;
      throw error;
    }
  }

  async #readChanges() {
    for (let pages = 0; this.revision && pages < CHANGE_PAGES_MAX; pages++) {
      const page = await this.#http.changes(this.#name, this.revision, { limit: PAGE_MAX, ...this.bodies });
      this.#window.change(page);
      this.revision = page.revision;
      if (!page.more) return true;
    }
    return false;
  }

  /**
   * @param {number | undefined} before
   * @param {number} count
   */
  async #reload(before, count) {
    const window = this.#window;
    const asked = window.ask();
    const page = await this.#page({ before, limit: Math.min(count, window.capacity), states: true });
    window.hasOlder = page.more;
    window.hasNewer = before !== undefined;
    window.replaceAfter(0, { ...page, more: false }, asked);
    this.revision = page.revision;
  }
}

/**
 * @param {unknown} error
 * @param {string[]} codes
 */
function hasCode(error, ...codes) {
  return error instanceof PeerLinkError && codes.includes(error.code);
}
