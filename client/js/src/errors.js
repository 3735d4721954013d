import { CODES } from "./categories.js";
import { reportUnknown } from "./unknown-options.js";

/**
 * What became of a message or a request. `state` is UNKNOWN if no router could report it, and `id` is absent if the send had no outcome.
 * @typedef {{id?: string, state: string, peer?: string, reason?: string, attempts?: number}} Outcome
 */

const REASON_CHARACTERS_MAX = 500;

const CATEGORIES = new Map(Object.entries(CODES).flatMap(([category, codes]) => codes.split(/\s+/).map((code) => [code, category])));

/** @param {string} code */
function categoryOf(code) {
  return /** @type {import("./categories.js").ErrorCategory} */ (CATEGORIES.get(code) ?? "OTHER");
}

/** An error from a router or from this client. Programs should use `category` or `code`, because the message may change. */
export class PeerLinkError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   * @param {{hint?: string, retryable?: boolean, retryAfterMs?: number, cause?: unknown, outcome?: Outcome, erased?: boolean}} [details]
   */
  constructor(code, message, { hint = "", retryable = false, retryAfterMs, cause, outcome, erased, ...unknown } = {}) {
    super(message, cause === undefined ? undefined : { cause });
    reportUnknown("PeerLinkError", unknown);
    this.name = "PeerLinkError";
    this.code = code;
    /** A suggested fix; may be empty. */
    this.hint = hint;
    /** True if the same operation may succeed later. */
    this.retryable = retryable;
    /** How long to wait before a retry, if the router knows it. */
    this.retryAfterMs = retryAfterMs;
    /** Set if a tracked message, a request or a schedule ended without the expected result. */
    this.outcome = outcome;
    /** With BAD_TOKEN for an HTTP request: true if the token is that of a sign-in, and its user was erased. */
    this.erased = erased;
  }

  /**
   * The kind of failure, which is the same in every SDK.
   * @returns {import("./categories.js").ErrorCategory}
   */
  get category() {
    return categoryOf(this.code);
  }
}

/**
 * Whether to repeat a call that is safe to repeat.
 * @param {unknown} error
 */
export function isTransient(error) {
  return error instanceof PeerLinkError && (error.retryable || error.code === "OUTCOME_UNKNOWN");
}

/**
 * The text that a sender sees with FAILED. A router refuses unpaired surrogates.
 * @param {unknown} cause
 */
export function reasonOf(cause) {
  try {
    const text = cause instanceof Error ? cause.message : (cause ?? "");
    const printable = typeof text === "object" ? Object.prototype.toString.call(text) : String(text);
    return printable.slice(0, REASON_CHARACTERS_MAX).replace(/\p{Surrogate}/gu, "\ufffd");
  } catch {
    return "an error whose text cannot be read";
  }
}

/**
 * @param {{code?: string | number, message?: string, detail?: string, hint?: string, retryable?: boolean, id?: string,
 *     retry_after_ms?: string | number, erased?: boolean}} error an Error frame or a problem document
 */
export function fromRouter({ code = "INTERNAL", message, detail, hint, retryable, id, retry_after_ms: wait, erased }) {
  const outcome = code === "ALREADY_SENT" ? { id, state: "SENT" } : undefined;
  return new PeerLinkError(String(code), message ?? detail ?? String(code), { hint, retryable, outcome, erased, retryAfterMs: Number(wait) || undefined });
}

/**
 * @param {string} reason
 * @param {unknown} [cause]
 */
export function outcomeUnknown(reason, cause) {
  return new PeerLinkError("OUTCOME_UNKNOWN", `the request may have taken effect: ${reason}`, {
    hint: "check the current state, such as the history, before you repeat it",
    cause,
  });
}

/**
 * @param {string} message
 * @param {unknown} [cause]
 * @param {string} [hint]
 */
export function unavailable(message, cause, hint = "check the URL, that the routers are running and, in a browser, web.origins") {
  return new PeerLinkError("UNAVAILABLE", message, { hint, retryable: true, cause });
}

export function webSocketBlocked() {
  const hint =
    "make the proxy pass the Upgrade, Connection and Host headers (nginx: proxy_http_version 1.1 and proxy_set_header, with Host $http_host, as in ops/nginx.conf)";
  return unavailable("the router responds to HTTP requests, but its WebSocket does not open", undefined, hint);
}

/** @param {string} message */
export function clusterChanged(message) {
  return new PeerLinkError("CLUSTER_CHANGED", message, { hint: "connect again with a new client" });
}
