import { isTransient, PeerLinkError } from "./errors.js";
import { longPoll } from "./long-poll.js";
import { fromJson, withCancellation } from "./messages.js";
import { positive } from "./options.js";
import { backoff, sleep } from "./time.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Content, SendOptions, Sent } from "./messages.js" */

/**
 * @typedef {{state: string, cancelled?: boolean, peer?: string, reason?: string, attempts?: number,
 *     reply?: import("./results.js").StoredMessage, cursor?: string}} ReplyPoll
 */

/** @typedef {{timeoutMs?: number} & Pick<SendOptions, "contentType" | "headers" | "idempotencyKey" | "orderKey">} RequestOptions */

/**
 * @typedef {object} Host
 * @property {import("./http.js").HttpApi} http
 * @property {(to: string, content: string | Uint8Array, options: SendOptions) => Promise<Sent>} send
 * @property {(error: PeerLinkError) => void} report
 */

const REMEMBERED_MAX = 20_000;
const CHECK_STATUS = "check the status of the request before you repeat it";
const TTL_MIN_MS = 1_000;
const WAIT_MAX_MS = 20_000;
/** How long after the end of its wait a router may take to respond. */
const GRACE_MS = 2_000;

/** Sends requests and waits for their replies. It reads replies by long poll, so it needs no subscription. */
export class Requests {
  #host;
  /** @type {Set<string>} the ids of the latest requests */
  #ids = new Set();
  /** @type {Set<Promise<unknown>>} the sends whose ids are not known yet */
  #sending = new Set();
  /** @type {Set<AbortController>} */
  #waits = new Set();

  /** @param {Host} host */
  constructor(host) {
    this.#host = host;
  }

  /**
   * @param {string} to
   * @param {string | Uint8Array} content
   * @param {RequestOptions} options
   */
  async request(to, content, { timeoutMs = 30_000, contentType, headers, idempotencyKey, orderKey, ...unknown }) {
    reportUnknown("request", unknown);
    const deadline = performance.now() + positive("timeoutMs", timeoutMs);
    const wait = new AbortController();
    const timer = setTimeout(() => wait.abort(), Math.min(timeoutMs + GRACE_MS, 2 ** 31 - 1));
    this.#waits.add(wait);
    let response;
    try {
      const ttlMs = Math.max(timeoutMs, TTL_MIN_MS);
      const sending = this.#send(to, content, { contentType, headers, idempotencyKey, orderKey, ttlMs, receipts: false });
      const sent = await Promise.race([sending, abortion(wait.signal)]);
      response = sent && (await this.#poll(sent, deadline, wait.signal));
      if (!response?.reply) throw unanswered(sent?.id, response, wait.signal.reason);
    } finally {
      clearTimeout(timer);
      this.#waits.delete(wait);
    }
    await this.#acknowledge(response.cursor);
    return fromJson(response.reply);
  }

  /**
   * Whether a message answers one of this client's requests. A reply can arrive before the outcome that reveals its request's id.
   * @param {Content} message
   */
  async isReply({ inReplyTo, group, conversation }) {
    if (!inReplyTo || group || (inReplyTo.includes("~") && !inReplyTo.startsWith(`${conversation}/`))) return false;
    if (!this.#ids.has(inReplyTo)) await Promise.allSettled(this.#sending);
    return this.#ids.has(inReplyTo);
  }

  /** @param {PeerLinkError} error */
  fail(error) {
    for (const wait of this.#waits) wait.abort(error);
  }

  /** @type {Host["send"]} */
  #send(to, content, options) {
    const sending = this.#host
      .send(to, content, options)
      .then((sent) => {
        if (this.#ids.add(sent.id).size > REMEMBERED_MAX) this.#ids.delete(this.#ids.values().next().value ?? "");
        return sent;
      })
      .finally(() => this.#sending.delete(sending));
    this.#sending.add(sending);
    return sending;
  }

  /**
   * @param {Sent} sent
   * @param {number} deadline
   * @param {AbortSignal} signal
   * @returns {Promise<ReplyPoll | undefined>} undefined if no router responded at the deadline
   */
  async #poll({ conversation, sequence }, deadline, signal) {
    const path = `/v1/conversations/${conversation}/messages/${sequence}/reply`;
    const request = (/** @type {number} */ waitMs) =>
      this.#host.http.request("GET", path, { query: { wait: `${waitMs}ms` }, timeoutMs: waitMs + GRACE_MS, signal });
    const isFinal = (/** @type {ReplyPoll} */ { reply, state }) => Boolean(reply) || ["FAILED", "EXPIRED", "CANCELLED", "LEFT"].includes(state);
    for (let failures = 0; !signal.aborted; ) {
      const waitMs = Math.ceil(Math.max(0, Math.min(deadline - performance.now(), WAIT_MAX_MS)));
      try {
        const response = await longPoll(request, { waitMs, signal, isFinal });
        if (isFinal(response) || waitMs < WAIT_MAX_MS) return withCancellation(response);
      } catch (error) {
        if (!signal.aborted && !isTransient(error)) throw error;
        await sleep(backoff(failures++, 50, 1_000), signal);
      }
    }
    return undefined;
  }

  /**
   * A reply that stays unacknowledged remains in the inbox, which must not fail its request.
   * @param {string | undefined} cursor
   */
  async #acknowledge(cursor) {
    const options = { json: { cursor }, timeoutMs: GRACE_MS };
    const attempt = () => this.#host.http.request("POST", "/v1/replies/ack", options);
    await attempt().catch(attempt).catch(this.#host.report);
  }
}

/**
 * @param {AbortSignal} signal
 * @returns {Promise<undefined>}
 */
function abortion(signal) {
  return new Promise((resolve) => signal.addEventListener("abort", () => resolve(undefined)));
}

/**
 * @param {string | undefined} id
 * @param {Partial<ReplyPoll> | undefined} response
 * @param {unknown} cause why the wait was aborted, if it was
 */
function unanswered(id, { state = "UNKNOWN", peer, reason, attempts } = {}, cause) {
  const outcome = { id, state, peer, reason, attempts };
  if (state === "FAILED") return new PeerLinkError("FAILED", `${peer} gave up on the request ${id}: ${reason}`, { hint: "fix the cause before you repeat the request", outcome });
  if (state === "CANCELLED") return new PeerLinkError("CANCELLED", `the request ${id} was cancelled`, { hint: "send a new request if you still need a reply", outcome });
  if (cause instanceof PeerLinkError) {
    if (id && cause.code === "SUSPENDED") return new PeerLinkError(cause.code, cause.message, { hint: cause.hint, outcome, cause });
    return new PeerLinkError("OUTCOME_UNKNOWN", `the client ended before a reply arrived: ${cause.message}`, { hint: CHECK_STATUS, outcome, cause });
  }
  return new PeerLinkError("TIMEOUT", `no reply arrived in time; the state of the request is ${state}`, { hint: timeoutHint(state), outcome });
}

/** @param {string} state of a request that got no reply in time */
function timeoutHint(state) {
  if (state === "DELIVERED" || state === "READ") return "the handler must call reply; its return value is not sent";
  return state === "UNKNOWN" ? CHECK_STATUS : "check that the recipient or a worker is running, or use a longer timeout";
}
