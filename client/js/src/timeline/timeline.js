import { isTransient, PeerLinkError } from "../errors.js";
import { requireHandler } from "../handlers.js";
import { positive } from "../options.js";
import { backoff } from "../time.js";
import { reportUnknown } from "../unknown-options.js";
import { PendingSends } from "./pending.js";
import { HistoryReader } from "./reader.js";
import { MessageWindow } from "./window.js";

/** @import { SendOptions, Sent } from "../messages.js" */

/** @typedef {import("./window.js").TimelineMessage | import("./pending.js").PendingMessage} TimelineItem */

/**
 * @typedef {object} TimelineOptions
 * @property {string | null} [saved] a result of `save`; one of another peer, conversation or format is ignored
 * @property {number} [maxMessages] how many messages the list holds, up to 1,000
 * @property {number} [refreshMs] the longest time between two reads, which find what no signal reports, such as trimming
 */

/**
 * @typedef {object} Host
 * @property {string} self
 * @property {import("../http.js").HttpApi} http
 * @property {import("./feed.js").Feed} feed
 * @property {(to: string, content: Uint8Array, options: SendOptions) => Promise<Sent>} send
 * @property {<T>(listener: (value: T) => unknown, value: T) => unknown} notify
 */

const SAVED_FORMAT = 1;
/** The events within this time share one read. */
const GATHER_MS = 100;
const RETRY_MIN_MS = 500;
const RETRY_MAX_MS = 10_000;

/** One conversation as an observable list. Get it from `client.timeline(name)`. */
export class Timeline {
  #host;
  #window;
  #reader;
  #pending;
  #unfollow;
  /** @type {Set<(items: readonly TimelineItem[]) => unknown>} */
  #listeners = new Set();
  /** @type {readonly TimelineItem[] | undefined} */
  #items;
  /** @type {PeerLinkError | undefined} */
  #error;
  /** The end of the reads, which run one at a time. */
  #reads = Promise.resolve();
  /** @type {Map<string, Promise<void>>} the reads that a further request of the same kind can share */
  #shared = new Map();
  /** The states may be outdated from this sequence on. */
  #statesFrom = 0;
  #failures = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #readTimer;
  #refreshTimer;
  #notifying = false;
  #closed = false;

  /**
   * @param {Host} host
   * @param {string} name
   * @param {TimelineOptions} options
   */
  constructor(host, name, { saved, maxMessages = 200, refreshMs = 60_000, ...unknown }) {
    reportUnknown("timeline", unknown);
    /** @readonly */
    this.name = name.toLowerCase();
    this.#host = host;
    positive("refreshMs", refreshMs);
    const state = parseSaved(saved, this.#label);
    this.#window = new MessageWindow(positive("maxMessages", maxMessages, 1_000), state?.window);
    this.#reader = new HistoryReader(host.http, this.name, this.#window);
    this.#reader.revision = state?.revision;
    const message = this.#addLive.bind(this);
    this.#pending = new PendingSends({ ...host, to: this.name, accepted: message, changed: () => this.#changed() }, state?.pending ?? []);
    this.#unfollow = host.feed.add({
      conversations: [this.name, [host.self, this.name].sort().join("~")],
      message,
      outdated: (statesFrom) => this.#readSoon(statesFrom),
      retracted: () => {
        // With revisions, a signal follows, which the routers pace for large groups.
        if (!this.#reader.revision) this.#readSoon();
      },
      missed: () => void this.refresh(),
      close: () => this.close(),
    });
    this.#refreshTimer = setInterval(() => this.refresh(), refreshMs);
    this.#pending.resume();
  }

  /** The messages, oldest first, and then the pending sends. The array is replaced on every change. */
  get items() {
    if (!this.#items) {
      const messages = this.#window.entries.map(({ message }) => message);
      this.#items = [...messages, ...this.#pending.besides(messages)];
    }
    return this.#items;
  }

  /** Whether the list has been filled from the history or from a saved state. */
  get loaded() {
    return this.#reader.revision !== undefined;
  }

  get hasOlder() {
    return this.#window.hasOlder;
  }

  /** True if older pages have pushed the newest messages out of the list. */
  get hasNewer() {
    return this.#window.hasNewer;
  }

  /** The routers have deleted the messages up to this sequence. */
  get trimmedUpTo() {
    return this.#window.trimmedUpTo;
  }

  /** Why the last read failed. The methods that read set it instead of rejecting. */
  get error() {
    return this.#error;
  }

  /**
   * Calls the listener with the current items, and again after changes of the items or the other properties.
   * @param {(items: readonly TimelineItem[]) => unknown} listener
   * @returns {() => void} removes the listener
   */
  subscribe(listener) {
    requireHandler(listener);
    this.#listeners.add(listener);
    this.#host.notify(listener, this.items);
    return () => void this.#listeners.delete(listener);
  }

  /**
   * Adds a pending item and sends it. If that fails, it resolves with undefined, and the item stays with its `error`.
   * @param {string | Uint8Array} content
   * @param {SendOptions} [options]
   */
  async send(content, options = {}) {
    if (this.#closed) throw new PeerLinkError("CLOSED", "the timeline is closed", { hint: "open a new timeline" });
    void this.loadNewest();
    // A cluster without revisions may also be too old for idempotency keys.
    return this.#pending.add(content, options, { after: this.#window.last, keyed: this.#reader.revision !== null });
  }

  /** @param {string} key of a pending item with an error */
  retry(key) {
    return this.#pending.retry(key);
  }

  /** @param {string} key of a pending item with an error */
  discard(key) {
    this.#pending.discard(key);
  }

  async loadOlder() {
    if (this.hasOlder) await this.#page("older");
  }

  async loadNewer() {
    if (this.hasNewer) await this.#page("newer");
  }

  async loadNewest() {
    if (this.hasNewer) await this.#page("newest");
  }

  /** Catches up now. */
  refresh() {
    if (!this.#closed) this.#pending.resume();
    this.#statesFrom = 0;
    return this.#catchUp();
  }

  /** Returns the state for the option `saved`. It contains the messages' bodies. */
  save() {
    return JSON.stringify({ label: this.#label, revision: this.#reader.revision, window: this.#window.save(), pending: this.#pending.save() });
  }

  /** Stops the updates. Sends that are under way continue. */
  close() {
    this.#closed = true;
    this.#unfollow();
    this.#listeners.clear();
    clearTimeout(this.#readTimer);
    clearInterval(this.#refreshTimer);
  }

  get #label() {
    return `${SAVED_FORMAT} ${this.#host.self} ${this.name}`;
  }

  /** @param {import("../results.js").StoredMessage} message */
  #addLive(message) {
    const before = this.#window.entries;
    if (this.#window.addLive(message) || !this.loaded) this.#readSoon();
    if (this.#window.entries !== before) this.#changed();
  }

  #readSoon(statesFrom = Infinity) {
    this.#statesFrom = Math.min(this.#statesFrom, statesFrom);
    const delay = this.#failures === 0 ? GATHER_MS : backoff(this.#failures - 1, RETRY_MIN_MS, RETRY_MAX_MS);
    if (!this.#closed) this.#readTimer ??= setTimeout(() => this.#catchUp(), delay);
  }

  #catchUp() {
    return this.#enqueue("catch up", () => {
      // This read may miss what happens from now on.
      this.#shared.delete("catch up");
      clearTimeout(this.#readTimer);
      this.#readTimer = undefined;
      const outdated = this.#window.entries.find(({ message }) => message.sequence >= this.#statesFrom && this.#mayAdvance(message));
      this.#statesFrom = Infinity;
      return this.#reader.catchUp(outdated?.sequence ?? Infinity);
    });
  }

  /**
   * A failed job can be retried, so FAILED is not final.
   * @param {import("./window.js").TimelineMessage} message
   */
  #mayAdvance({ sender, states }) {
    return sender === this.#host.self && (!states || Boolean(states.SENT ?? states.DELIVERED ?? states.FAILED));
  }

  /** @param {"older" | "newer" | "newest"} direction */
  #page(direction) {
    return this.#enqueue(direction, async () => {
      await this.#reader[direction]().finally(() => this.#shared.delete(direction));
      // Live messages were ignored while the page was under way.
      if (direction !== "older" && !this.hasNewer) this.#readSoon();
    });
  }

  /**
   * @param {string} kind
   * @param {() => Promise<void>} read
   */
  #enqueue(kind, read) {
    const result = this.#shared.get(kind) ?? (this.#reads = this.#reads.then(() => this.#run(read)));
    this.#shared.set(kind, result);
    return result;
  }

  /** @param {() => Promise<void>} read */
  async #run(read) {
    if (this.#closed) return;
    try {
      await read();
      this.#error = undefined;
      this.#failures = 0;
    } catch (error) {
      this.#error = /** @type {PeerLinkError} */ (error);
      this.#failures++;
      this.#statesFrom = 0;
      if (isTransient(error)) this.#readSoon();
    }
    this.#changed();
  }

  #changed() {
    this.#items = undefined;
    if (this.#notifying) return;
    this.#notifying = true;
    queueMicrotask(() => {
      this.#notifying = false;
      this.#listeners.forEach((listener) => this.#host.notify(listener, this.items));
    });
  }
}

/**
 * @param {string | null | undefined} saved
 * @param {string} label
 * @returns {{revision?: string | null, window: import("./window.js").SavedWindow, pending: import("./pending.js").SavedSend[]} | undefined}
 */
function parseSaved(saved, label) {
  try {
    const state = JSON.parse(saved ?? "null");
    return state?.label === label ? state : undefined;
  } catch {
    return undefined;
  }
}
