import { PeerLinkError } from "../errors.js";

const PAGE = 50;
const PAGE_MAX = 1_000;
/** After this many pages of changes, reloading is cheaper. */
const CHANGE_PAGES_MAX = 3;

/** Fills a window from the history. Calls must not overlap: each response is then at least as new as the previous one. */
export class HistoryReader {
  /** @type {string | null | undefined} undefined until the window is loaded, and null before cluster format 15 */
  revision;
  #http;
  #name;
  #window;

  /**
   * @param {import("../http.js").HttpApi} http
   * @param {string} name
   * @param {import("./window.js").MessageWindow} window
   */
  constructor(http, name, window) {
    this.#http = http;
    this.#name = name;
    this.#window = window;
  }

  /** @param {number} rereadFrom the first message to read again for its states */
  async catchUp(rereadFrom) {
    const window = this.#window;
    try {
      if (!this.revision || !(await this.#update(rereadFrom))) {
        await this.#reload(window.hasNewer ? window.last + 1 : undefined, window.entries.length + PAGE);
      }
      if (window.entries.length === 0 && (window.hasOlder || window.hasNewer)) await this.newest();
    } catch (error) {
      if (hasCode(error, "UNKNOWN_CONVERSATION")) {
        this.revision = undefined;
        window.hasOlder = window.hasNewer = false;
        window.replaceAfter(0, { messages: [], more: false }, window.entries);
      }
      throw error;
    }
  }

  async older() {
    const { first: before, hasOlder, capacity } = this.#window;
    if (!hasOlder || before === 0) return;
    const page = await this.#http.history(this.#name, { before, limit: Math.min(PAGE, capacity), states: this.revision ? true : undefined });
    // Live messages may have pushed the first one out.
    if (this.#window.first === before) this.#window.prepend(page);
  }

  async newer() {
    const { verified: after, entries, hasNewer, capacity } = this.#window;
    if (!hasNewer) return;
    if (!this.revision) return this.newest();
    const page = await this.#http.history(this.#name, { after, limit: Math.min(PAGE, capacity), states: true });
    this.#window.hasNewer = page.more;
    this.#window.replaceAfter(after, page, entries);
  }

  newest() {
    return this.#reload(undefined, PAGE);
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
        const asked = window.entries;
        const page = await this.#http.history(this.#name, { ...query, after });
        window.replaceAfter(after, page, asked);
        if (!page.more) return page.revision === this.revision || (await this.#readChanges());
        // Nothing of the old window is left, so the rest of the backlog can be skipped.
        if (window.first > last) return false;
      }
    } catch (error) {
      if (isUnsupported(error) || hasCode(error, "REVISION_EXPIRED", "BAD_ID")) return false;
      throw error;
    }
  }

  async #readChanges() {
    for (let pages = 0; this.revision && pages < CHANGE_PAGES_MAX; pages++) {
      const page = await this.#http.changes(this.#name, this.revision, { limit: PAGE_MAX });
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
    const asked = window.entries;
    const query = { before, limit: Math.min(count, window.capacity) };
    const page = await this.#http.history(this.#name, { ...query, states: this.revision === null ? undefined : true }).catch((error) => {
      if (isUnsupported(error)) return this.#http.history(this.#name, query);
      throw error;
    });
    window.hasOlder = page.more;
    window.hasNewer = before !== undefined;
    window.replaceAfter(0, { ...page, more: false }, asked);
    this.revision = page.revision ?? null;
  }
}

/**
 * Whether a router or its leader may be too old for the request's parameters.
 * @param {unknown} error
 */
function isUnsupported(error) {
  return hasCode(error, "BAD_REQUEST", "UPGRADE_PENDING");
}

/**
 * @param {unknown} error
 * @param {string[]} codes
 */
function hasCode(error, ...codes) {
  return error instanceof PeerLinkError && codes.includes(error.code);
}
