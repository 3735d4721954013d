import { Store } from "../lib/store.js";

const TYPING_SHOWN_MS = 6_000;

/** The presence and typing state of other peers. */
export class Activity extends Store {
  /** @type {Map<string, import("peerlink").Presence>} */
  #presence = new Map();
  /** @type {Map<string, Map<string, number>>} the timer of each typing peer, by conversation name */
  #typing = new Map();

  /** @param {string} peer */
  presenceOf(peer) {
    return this.#presence.get(peer);
  }

  /** @param {string} peer */
  isOnline(peer) {
    return this.presenceOf(peer)?.state === "ONLINE";
  }

  /** @param {import("peerlink").Presence} presence */
  setPresence(presence) {
    this.#presence.set(presence.peer, presence);
    this.changed();
  }

  /** @param {Set<string>} peers those whose changes still arrive */
  retainPresence(peers) {
    for (const peer of this.#presence.keys()) if (!peers.has(peer)) this.#presence.delete(peer);
  }

  /** @param {string} name */
  typingIn(name) {
    return [...(this.#typing.get(name)?.keys() ?? [])];
  }

  /**
   * @param {string} name
   * @param {string} peer
   * @param {boolean} typing
   */
  setTyping(name, peer, typing) {
    const timers = this.#typing.get(name) ?? new Map();
    if (!typing && !timers.has(peer)) return;
    clearTimeout(timers.get(peer));
    if (typing) timers.set(peer, setTimeout(() => this.setTyping(name, peer, false), TYPING_SHOWN_MS));
    else timers.delete(peer);
    if (timers.size > 0) this.#typing.set(name, timers);
    else this.#typing.delete(name);
    this.changed();
  }
}
