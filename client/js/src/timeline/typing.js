const REPEAT_MS = 3_000;
const SHOWN_MS = 6_000;

/** Tracks the peers that are typing in one conversation, and throttles this peer's typing signals. */
export class Typing {
  #host;
  /** @type {Map<string, ReturnType<typeof setTimeout>>} */
  #expiries = new Map();
  #signalledAt = -Infinity;

  /** @param {{signal: (stopped: boolean) => Promise<void>, changed: () => void}} host */
  constructor(host) {
    this.#host = host;
  }

  get peers() {
    return [...this.#expiries.keys()];
  }

  /** @param {boolean} stopped */
  signal(stopped) {
    if (stopped ? this.#signalledAt === -Infinity : performance.now() - this.#signalledAt < REPEAT_MS) return;
    this.#signalledAt = stopped ? -Infinity : performance.now();
    // A lost signal needs no report.
    this.#host.signal(stopped).catch(() => {});
  }

  /** A message ends the signal at its recipients, so the next keystroke needs a new one. */
  sent() {
    this.#signalledAt = -Infinity;
  }

  /**
   * @param {string} peer
   * @param {boolean} stopped
   */
  receive(peer, stopped) {
    const wasTyping = this.#expiries.has(peer);
    clearTimeout(this.#expiries.get(peer));
    if (stopped) this.#expiries.delete(peer);
    else this.#expiries.set(peer, setTimeout(() => this.receive(peer, true), SHOWN_MS));
    if (wasTyping === stopped) this.#host.changed();
  }

  close() {
    this.#expiries.forEach(clearTimeout);
  }
}
