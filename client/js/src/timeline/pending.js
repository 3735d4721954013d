import { decodeText } from "../charset.js";
import { outcomeUnknown, PeerLinkError } from "../errors.js";
import { fromBase64, sendRequest } from "../messages.js";
import { isRateLimit } from "./repeated-calls.js";

/** @import { SendOptions, Sent } from "../messages.js" */
/** @import { TimelineMessage } from "./window.js" */

/**
 * A message that is not SENT yet. With `error`, it waits for `retry` or `discard`, unless the timeline `repeats` it after the outage.
 * It has `waitingUntil` while it waits for a rate limit.
 * @typedef {{key: string, pending: true, sender: string, sentAt: Date, body: Uint8Array, text: string, contentType: string,
 *     headers: Record<string, string>, inReplyTo: string | undefined, thread?: number, mentions?: string[],
 *     error: PeerLinkError | undefined, repeats: boolean, waitingUntil?: Date}} PendingMessage
 */

/**
 * @typedef {object} Draft
 * @property {string} key
 * @property {string} body in Base64
 * @property {SendOptions & {contentType: string}} options
 * @property {number} at
 * @property {number} after the message's sequence will be higher
 */

/** @typedef {Draft & {error?: {code: string, message: string}}} SavedSend */

/**
 * @typedef {object} Entry
 * @property {Draft} draft
 * @property {PendingMessage} message
 * @property {import("./writer.js").Relay} relay
 * @property {boolean} attempted whether the routers may have the message
 * @property {(sent: Sent | undefined) => void} [settle] present while the entry is in line
 */

const SENDS_MAX = 1_000;
const BODY_BYTES_MAX = 32 << 20;
/** Routers remember an idempotency key for 24 hours. */
export const REPEATABLE_MS = 23 * 3_600_000;
const INTERRUPTIONS = ["OUTCOME_UNKNOWN", "UNAVAILABLE", "CLOSED"];

/**
 * The sends of a timeline, until the routers accept them or the user discards them. They go in batches, one batch at a time, so that none
 * overtakes a send that waits for a rate limit.
 */
export class PendingSends {
  /** @type {Map<string, Entry>} */
  #entries = new Map();
  /** @type {Map<string, string>} the keys of the latest accepted sends, by message id */
  #keys = new Map();
  #host;
  #sending = false;
  #batchMax = SENDS_MAX;
  /** @type {Date | undefined} */
  #waitingUntil;

  /**
   * @param {{self: string, to: string, writer: import("./writer.js").Writer, changed: () => void,
   *     accepted: (message: import("../results.js").StoredMessage, pending: PendingMessage) => void}} host
   * @param {SavedSend[]} saved
   */
  constructor(host, saved) {
    this.#host = host;
    this.restore(saved);
  }

  /** @param {SavedSend[]} saved those that are already here are ignored */
  restore(saved) {
    for (const { error, ...draft } of saved) {
      if (this.#entries.has(draft.key)) continue;
      const cause = error ? new PeerLinkError(error.code, error.message, { hint: "correct the message, or discard it" }) : outcomeUnknown("the timeline was saved before its outcome");
      this.#put(draft, cause).attempted = INTERRUPTIONS.includes(cause.code);
    }
  }

  /** @returns {SavedSend[]} */
  save() {
    return [...this.#entries.values()].map(({ draft, message: { error } }) => ({ ...draft, error: error && { code: error.code, message: error.message } }));
  }

  /** The unfinished sends that the routers may have stored, and whose ids are not known, oldest first. */
  get uncertain() {
    const identified = new Set(this.#keys.values());
    const open = [...this.#entries.values()].filter(({ attempted, settle, message }) => attempted && (settle || message.repeats));
    return open.map(({ draft }) => draft).filter(({ key }) => !identified.has(key));
  }

  /** @param {string} id of a message */
  isIdentified(id) {
    return this.#keys.has(id);
  }

  /**
   * Records the id of a send.
   * @param {string} key
   * @param {string} id
   */
  identify(key, id) {
    this.#keys.set(id, key);
    if (this.#keys.size > SENDS_MAX) this.#keys.delete(this.#keys.keys().next().value ?? "");
  }

  /**
   * Appends the pending sends to the messages. A message whose send is known takes its key and its place, even before the outcome arrives.
   * @param {TimelineMessage[]} messages
   * @param {PendingMessage[]} accepted the sends whose messages cannot be shown yet
   */
  after(messages, accepted) {
    const shown = messages.map((message) => (this.#keys.has(message.id) ? { ...message, key: this.#keys.get(message.id) ?? "" } : message));
    const stored = new Set(shown.map(({ key }) => key));
    const pending = [...this.#entries.values()].filter(({ draft }) => !stored.has(draft.key));
    const waitingUntil = this.#waitingUntil;
    const unsent = pending.map(({ message, settle }) => (settle && waitingUntil ? { ...message, waitingUntil } : message));
    return [...shown, ...accepted, ...unsent];
  }

  /**
   * @param {string | Uint8Array} content
   * @param {SendOptions} options
   * @param {{after: number}} position
   */
  add(content, options, { after }) {
    const { request, bodyBytes } = sendRequest(this.#host.to, content, options);
    const bytes = [...this.#entries.values()].reduce((sum, { message }) => sum + message.body.length, bodyBytes);
    if (this.#entries.size >= SENDS_MAX || bytes > BODY_BYTES_MAX) {
      throw new PeerLinkError("OUTBOX_FULL", "the timeline has too many pending messages", { hint: "discard the failed ones", retryable: true });
    }
    const key = crypto.getRandomValues(new Uint32Array(4)).join("-");
    const contentType = request.send.content_type ?? "";
    const idempotencyKey = options.idempotencyKey ?? key;
    // The interrupted sends go first, so that this one cannot overtake them.
    this.resume();
    const { bodies, mentions } = request.send;
    return this.#enqueue({ key, body: bodies[0], options: { ...options, mentions, contentType, idempotencyKey }, at: Date.now(), after });
  }

  /** @param {string} key */
  async retry(key) {
    const entry = this.#entries.get(key);
    if (!entry?.message.error) return undefined;
    const repeated = this.resume().get(key);
    if (repeated) return repeated;
    entry.relay = this.#host.writer.relay;
    return this.#enqueue(entry.draft);
  }

  /** Repeats the interrupted sends that cannot be doubled, oldest first. Returns their results by key. */
  resume() {
    /** @type {Map<string, Promise<Sent | undefined>>} */
    const results = new Map();
    for (const { draft, message } of this.#entries.values()) {
      if (isRepeatable(draft, message.error)) results.set(draft.key, this.#enqueue(draft));
      else if (message.repeats) this.#put(draft, message.error);
    }
    return results;
  }

  /** @param {string} key */
  discard(key) {
    if (this.#entries.get(key)?.message.error) this.#entries.delete(key);
    this.#host.changed();
  }

  /**
   * @param {Draft} draft
   * @returns {Promise<Sent | undefined>}
   */
  #enqueue(draft) {
    const entry = this.#put(draft);
    this.#host.changed();
    return new Promise((resolve) => {
      entry.settle = resolve;
      void this.#sendAll();
    });
  }

  get #line() {
    return [...this.#entries.values()].filter(({ settle }) => settle);
  }

  async #sendAll() {
    if (this.#sending) return;
    this.#sending = true;
    this.#batchMax = SENDS_MAX;
    const waits = (/** @type {Date | undefined} */ until) => {
      this.#waitingUntil = until;
      this.#host.changed();
    };
    for (let [first] = this.#line; first; [first] = this.#line) {
      try {
        await this.#host.writer.repeatSends(() => this.#sendBatch(), { until: first.draft.at + REPEATABLE_MS, waits });
      } catch (error) {
        this.#fail(this.#line[0], /** @type {PeerLinkError} */ (error));
      }
      this.#host.changed();
    }
    this.#sending = false;
  }

  /** Throws the error that the first send in line must wait for. */
  async #sendBatch() {
    const { writer, changed } = this.#host;
    const line = this.#line.slice(0, this.#batchMax);
    const outcomes = writer.send(line);
    const batch = line.slice(0, outcomes.length);
    const wasAttempted = batch.map(({ attempted }) => attempted);
    for (const entry of batch) entry.attempted = true;
    const results = await Promise.allSettled(outcomes);
    /** @type {unknown} */
    let obstacle;
    results.forEach((result, index) => {
      if (result.status === "fulfilled") return this.#accept(batch[index], result.value);
      if (isRateLimit(result.reason)) batch[index].attempted = wasAttempted[index];
      if (writer.waitsFor(result.reason)) obstacle ??= result.reason;
      else this.#fail(batch[index], result.reason);
    });
    // Each refused request costs the routers a log record.
    this.#batchMax = obstacle ? 1 : Math.min(SENDS_MAX, 2 * this.#batchMax);
    changed();
    if (obstacle && this.#line.length > 0) throw obstacle;
  }

  /**
   * @param {Entry} entry
   * @param {PeerLinkError} error
   */
  #fail(entry, error) {
    // The later sends must wait for the repeat of an interrupted one.
    for (const { draft, settle } of isRepeatable(entry.draft, error) ? this.#line : [entry]) {
      this.#put(draft, error);
      settle?.(undefined);
    }
    if (!INTERRUPTIONS.includes(error.code)) entry.attempted = false;
  }

  /**
   * @param {Entry} entry
   * @param {Sent} sent
   */
  #accept(entry, sent) {
    const { self: sender, to, accepted } = this.#host;
    const { draft, message } = entry;
    this.#entries.delete(draft.key);
    this.identify(draft.key, sent.id);
    for (const other of this.#entries.values()) other.draft.after = Math.max(other.draft.after, sent.sequence);
    const content = { content_type: message.contentType, headers: message.headers, in_reply_to: message.inReplyTo, body_base64: draft.body };
    const group = sent.conversation.includes("~") ? undefined : to;
    const { thread, mentions } = message;
    accepted({ id: sent.id, sender, group, sent_at: sent.sentAt.toJSON(), expires_at: "", ...content, thread, mentions }, message);
    entry.settle?.(sent);
  }

  /**
   * @param {Draft} draft
   * @param {PeerLinkError} [error]
   */
  #put(draft, error) {
    const { key, at, options } = draft;
    const { headers = {}, inReplyTo, thread, mentions } = options;
    const contentType = options.contentType || "text/plain; charset=utf-8";
    const body = fromBase64(draft.body);
    const content = { body, text: decodeText(body, contentType), contentType, headers, inReplyTo, ...(thread && { thread }), ...(mentions && { mentions: [...mentions] }) };
    /** @type {PendingMessage} */
    const message = { key, pending: true, sender: this.#host.self, sentAt: new Date(at), ...content, error, repeats: isRepeatable(draft, error) };
    /** @type {Entry} */
    const entry = Object.assign(this.#entries.get(key) ?? { draft, relay: this.#host.writer.relay, attempted: false }, { message, settle: undefined });
    this.#entries.set(key, entry);
    return entry;
  }
}

/**
 * @param {Draft} draft
 * @param {PeerLinkError | undefined} error
 */
function isRepeatable({ options, at }, error) {
  return Boolean(options.idempotencyKey) && Date.now() - at < REPEATABLE_MS && INTERRUPTIONS.includes(error?.code ?? "");
}
