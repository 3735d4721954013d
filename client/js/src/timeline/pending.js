import { decodeText } from "../charset.js";
import { outcomeUnknown, PeerLinkError } from "../errors.js";
import { fromBase64, sendRequest } from "../messages.js";

/** @import { SendOptions, Sent } from "../messages.js" */
/** @import { TimelineMessage } from "./window.js" */

/**
 * A message that is not SENT yet. With `error`, it waits for `retry` or `discard`, unless the timeline `repeats` it after the outage.
 * @typedef {{key: string, pending: true, sender: string, sentAt: Date, body: Uint8Array, text: string, contentType: string,
 *     headers: Record<string, string>, inReplyTo: string | undefined, error: PeerLinkError | undefined, repeats: boolean}} PendingMessage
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
/** @typedef {{draft: Draft, message: PendingMessage}} Entry */

const SENDS_MAX = 1_000;
const BODY_BYTES_MAX = 32 << 20;
/** Routers remember an idempotency key for 24 hours. */
const REPEATABLE_MS = 23 * 3_600_000;
const INTERRUPTIONS = ["OUTCOME_UNKNOWN", "UNAVAILABLE", "CLOSED"];

/** The sends of a timeline, until the routers accept them or the user discards them. */
export class PendingSends {
  /** @type {Map<string, Entry>} */
  #entries = new Map();
  /** @type {Map<string, string>} the keys of the latest accepted sends, by message id */
  #keys = new Map();
  #host;

  /**
   * @param {{self: string, to: string, writer: import("./writer.js").Writer, changed: () => void,
   *     accepted: (message: import("../results.js").StoredMessage) => void}} host
   * @param {SavedSend[]} saved
   */
  constructor(host, saved) {
    this.#host = host;
    for (const { error, ...draft } of saved) {
      this.#put(draft, error ? new PeerLinkError(error.code, error.message, { hint: "correct the message, or discard it" }) : outcomeUnknown("the timeline was saved before its outcome"));
    }
  }

  /** @returns {SavedSend[]} */
  save() {
    return [...this.#entries.values()].map(({ draft, message: { error } }) => ({ ...draft, error: error && { code: error.code, message: error.message } }));
  }

  /**
   * Appends the pending sends to the messages, and gives an accepted message the key that it had while it was pending. The history can
   * show a message before its outcome tells its id. Such a message takes the place of its send, so that it does not appear twice.
   * @param {TimelineMessage[]} messages
   */
  after(messages) {
    const shown = messages.map((message) => (this.#keys.has(message.id) ? { ...message, key: this.#keys.get(message.id) ?? "" } : message));
    const pending = [];
    let matched = 0;
    for (const { draft, message } of this.#entries.values()) {
      const after = Math.max(matched, draft.after);
      const twin = shown.findIndex(({ sequence, sender, text }) => sequence > after && sender === message.sender && text === message.text);
      if (twin < 0 || (message.error && !message.repeats)) {
        pending.push(message);
      } else {
        matched = shown[twin].sequence;
        shown[twin] = { ...shown[twin], key: draft.key };
      }
    }
    return [...shown, ...pending];
  }

  /**
   * @param {string | Uint8Array} content
   * @param {SendOptions} options
   * @param {{after: number, keyed: boolean}} position `keyed` adds an idempotency key
   */
  add(content, options, { after, keyed }) {
    const { request, bodyBytes } = sendRequest(this.#host.to, content, options);
    const bytes = [...this.#entries.values()].reduce((sum, { message }) => sum + message.body.length, bodyBytes);
    if (this.#entries.size >= SENDS_MAX || bytes > BODY_BYTES_MAX) {
      throw new PeerLinkError("OUTBOX_FULL", "the timeline has too many pending messages", { hint: "discard the failed ones", retryable: true });
    }
    const key = crypto.getRandomValues(new Uint32Array(4)).join("-");
    const contentType = request.send.content_type ?? "";
    const idempotencyKey = options.idempotencyKey ?? (keyed ? key : undefined);
    // The interrupted sends go first, so that this one cannot overtake them.
    this.resume();
    return this.#send({ key, body: request.send.bodies[0], options: { ...options, contentType, idempotencyKey }, at: Date.now(), after });
  }

  /** @param {string} key */
  async retry(key) {
    const entry = this.#entries.get(key);
    if (!entry?.message.error) return undefined;
    const repeated = this.resume().get(key);
    return repeated ?? this.#send(entry.draft);
  }

  /** Repeats the interrupted sends that cannot be doubled, oldest first. Returns their results by key. */
  resume() {
    /** @type {Map<string, Promise<Sent | undefined>>} */
    const results = new Map();
    for (const { draft, message } of this.#entries.values()) {
      if (isRepeatable(draft, message.error)) results.set(draft.key, this.#send(draft));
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
  async #send(draft) {
    const { self: sender, to, writer, accepted, changed } = this.#host;
    const message = this.#put(draft);
    changed();
    try {
      const sent = await writer.send(message, draft.options, draft.at + REPEATABLE_MS);
      this.#entries.delete(draft.key);
      this.#keys.set(sent.id, draft.key);
      if (this.#keys.size > SENDS_MAX) this.#keys.delete(this.#keys.keys().next().value ?? "");
      for (const other of this.#entries.values()) other.draft.after = Math.max(other.draft.after, sent.sequence);
      const content = { content_type: message.contentType, headers: message.headers, in_reply_to: message.inReplyTo, body_base64: draft.body };
      const group = sent.conversation.includes("~") ? undefined : to;
      accepted({ id: sent.id, sender, group, sent_at: sent.sentAt.toJSON(), expires_at: "", ...content });
      return sent;
    } catch (error) {
      this.#put(draft, /** @type {PeerLinkError} */ (error));
      return undefined;
    } finally {
      changed();
    }
  }

  /**
   * @param {Draft} draft
   * @param {PeerLinkError} [error]
   */
  #put(draft, error) {
    const { key, at, options } = draft;
    const { headers = {}, inReplyTo } = options;
    const contentType = options.contentType || "text/plain; charset=utf-8";
    const body = fromBase64(draft.body);
    const content = { body, text: decodeText(body, contentType), contentType, headers, inReplyTo };
    /** @type {PendingMessage} */
    const message = { key, pending: true, sender: this.#host.self, sentAt: new Date(at), ...content, error, repeats: isRepeatable(draft, error) };
    this.#entries.set(key, { draft, message });
    return message;
  }
}

/**
 * @param {Draft} draft
 * @param {PeerLinkError | undefined} error
 */
function isRepeatable({ options, at }, error) {
  return Boolean(options.idempotencyKey) && Date.now() - at < REPEATABLE_MS && INTERRUPTIONS.includes(error?.code ?? "");
}
