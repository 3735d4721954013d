import { decodeText } from "../charset.js";
import { outcomeUnknown, PeerLinkError } from "../errors.js";
import { fromBase64, sendRequest } from "../messages.js";

/** @import { SendOptions, Sent } from "../messages.js" */

/**
 * A message that is not SENT yet. With `error`, it waits for `retry` or `discard`.
 * @typedef {{key: string, pending: true, sender: string, sentAt: Date, body: Uint8Array, text: string, inReplyTo: string | undefined,
 *     error: PeerLinkError | undefined}} PendingMessage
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
  #host;

  /**
   * @param {{self: string, to: string, send: import("./timeline.js").Host["send"], changed: () => void,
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
   * The history can show a message before its outcome tells its id. Such a send is left out, so that it does not appear twice.
   * @param {import("./window.js").TimelineMessage[]} shown
   */
  besides(shown) {
    let matched = 0;
    return [...this.#entries.values()].flatMap(({ draft, message }) => {
      const after = Math.max(matched, draft.after);
      const twin = shown.find(({ sequence, sender, text }) => sequence > after && sender === message.sender && text === message.text);
      if (!twin || message.error) return [message];
      matched = twin.sequence;
      return [];
    });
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
    return this.#send({ key, body: request.send.bodies[0], options: { ...options, contentType, idempotencyKey }, at: Date.now(), after });
  }

  /** @param {string} key */
  async retry(key) {
    const entry = this.#entries.get(key);
    return entry?.message.error ? this.#send(entry.draft) : undefined;
  }

  /** Repeats the interrupted sends that cannot be doubled. */
  resume() {
    for (const { draft, message } of this.#entries.values()) {
      const isSafe = draft.options.idempotencyKey && Date.now() - draft.at < REPEATABLE_MS;
      if (isSafe && INTERRUPTIONS.includes(message.error?.code ?? "")) void this.#send(draft);
    }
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
    const { self: sender, to, send, accepted, changed } = this.#host;
    const { contentType, headers, inReplyTo } = draft.options;
    const { body } = this.#put(draft);
    changed();
    try {
      const sent = await send(to, body, draft.options);
      this.#entries.delete(draft.key);
      for (const other of this.#entries.values()) other.draft.after = Math.max(other.draft.after, sent.sequence);
      const content = { content_type: contentType || "text/plain; charset=utf-8", headers, in_reply_to: inReplyTo, body_base64: draft.body };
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
    const body = fromBase64(draft.body);
    const text = decodeText(body, options.contentType);
    /** @type {PendingMessage} */
    const message = { key, pending: true, sender: this.#host.self, sentAt: new Date(at), body, text, inReplyTo: options.inReplyTo, error };
    this.#entries.set(key, { draft, message });
    return message;
  }
}
