import { isName } from "../lib/route.js";
import { Store } from "../lib/store.js";

const NAMES_MAX = 1_000;
/** No signal reports a new display name. */
const KEPT_MS = 5 * 60_000;
const CHARACTERS = "-.0123456789_abcdefghijklmnopqrstuvwxyz";

/** The display names of the last senders in the conversation list. It reads them from the member lists, which also cover unlisted peers. */
export class SenderNames extends Store {
  #http;
  /** @type {Map<string, {displayName?: string, askedAt: number}>} */
  #known = new Map();

  /** @param {import("peerlink").HttpApi} http */
  constructor(http) {
    super();
    this.#http = http;
  }

  /**
   * Returns the peer's name until its display name is known.
   * @param {string} peer
   * @param {string} group
   */
  of(peer, group) {
    const known = this.#known.get(peer);
    if (!known || Date.now() - known.askedAt > KEPT_MS) void this.#load(peer, group, known?.displayName);
    return known?.displayName || peer;
  }

  /**
   * @param {string} peer
   * @param {string} group
   * @param {string | undefined} displayName the previous one
   */
  async #load(peer, group, displayName) {
    const entry = { displayName, askedAt: Date.now() };
    this.#known.delete(peer);
    if (this.#known.set(peer, entry).size > NAMES_MAX) this.#known.delete(this.#known.keys().next().value ?? "");
    const page = await this.#http.members(group, { after: justBefore(peer), limit: 5 }).catch(() => undefined);
    const member = page?.members.find((each) => each.peer === peer);
    if (!member || member.display_name === displayName) return;
    entry.displayName = member.display_name;
    this.changed();
  }
}

/**
 * Returns the last possible name before this one, or undefined to start with the first member.
 * @param {string} name
 */
function justBefore(name) {
  const previous = CHARACTERS[CHARACTERS.indexOf(name.slice(-1)) - 1];
  const before = previous ? (name.slice(0, -1) + previous).padEnd(64, "z") : name.slice(0, -1);
  return isName(before) ? before : name === "a" ? "9".padEnd(64, "z") : undefined;
}
