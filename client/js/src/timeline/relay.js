// Calls the functions with which a timeline posts its texts to the application, and interprets their results.
import { fromRouter, outcomeUnknown, PeerLinkError, reasonOf } from "../errors.js";
import { parseId } from "../messages.js";
import { retryAfterMs } from "../time.js";

/**
 * @typedef {{to: string, text: string, body: Uint8Array, contentType: string, headers: Record<string, string>,
 *     inReplyTo: string | undefined, thread?: number, mentions?: string[], idempotencyKey: string, signal: AbortSignal}} RelayedSend
 */

/** @typedef {{id: string, text: string, body: Uint8Array, version?: number, signal: AbortSignal}} RelayedEdit */
/** @typedef {(message: RelayedSend) => Promise<Response | {id: string}>} SendFunction a response must have the message's `id` in its JSON */
/** @typedef {(edit: RelayedEdit) => Promise<unknown>} EditFunction */
/** @typedef {Pick<import("./timeline.js").Host, "timeoutMs" | "requireOpen">} Client */

const HINT = "correct the text, or discard it";

/**
 * @param {SendFunction} send
 * @param {Omit<RelayedSend, "signal">} message
 * @param {Client} client
 * @returns {Promise<import("../messages.js").Sent>}
 */
export async function relaySend(send, message, client) {
  const text = await call(client, async (signal) => {
    const result = await accepted(await send({ ...message, signal }));
    return isResponse(result) ? result.text() : JSON.stringify(result);
  });
  try {
    const { id, sent_at: sentAt = Date.now(), recipients = 0 } = JSON.parse(text);
    return { id, ...parseId(id), sentAt: new Date(sentAt), recipients };
  } catch (cause) {
    throw new PeerLinkError("HANDLER_FAILED", "the send function did not return the message's id", { hint: 'respond with {"id": ID}', cause });
  }
}

/**
 * @param {EditFunction} edit
 * @param {Omit<RelayedEdit, "signal">} change
 * @param {Client} client
 */
export function relayEdit(edit, change, client) {
  return call(client, async (signal) => accepted(await edit({ ...change, signal })));
}

/**
 * @template T
 * @param {Client} client
 * @param {(signal: AbortSignal) => Promise<T>} post
 * @returns {Promise<T>}
 */
async function call({ timeoutMs, requireOpen }, post) {
  // After a logout, the application's cookie or token may belong to the next user.
  requireOpen();
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), timeoutMs);
  /** @type {Promise<never>} */
  const timeout = new Promise((_, reject) => abort.signal.addEventListener("abort", () => reject(outcomeUnknown("the application did not respond in time"))));
  try {
    return await Promise.race([timeout, post(abort.signal)]);
  } catch (cause) {
    if (cause instanceof PeerLinkError) throw cause;
    // These are the errors of fetch.
    const isNetwork = cause instanceof Error && ["TypeError", "AbortError", "TimeoutError"].includes(cause.name);
    if (isNetwork || Object(cause).retryable === true) {
      throw Object.assign(outcomeUnknown("the post to the application failed", cause), { retryAfterMs: Number(Object(cause).retryAfterMs) || undefined });
    }
    throw new PeerLinkError("FAILED", reasonOf(cause), { hint: HINT, cause });
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Throws if the result is an error response.
 * @template T
 * @param {T} result
 */
async function accepted(result) {
  if (!isResponse(result) || result.ok) return result;
  const { status, headers } = result;
  const text = await result.text();
  const problem = headers.get("Content-Type")?.includes("problem+json") ? JSON.parse(text) : undefined;
  if (problem?.code) throw fromRouter({ retry_after_ms: retryAfterMs(headers), ...problem });
  if (status >= 500 || status === 408 || status === 429) {
    throw Object.assign(outcomeUnknown(`the application responded with status ${status}`), { retryAfterMs: retryAfterMs(headers) });
  }
  throw new PeerLinkError("FAILED", reasonOf(problem?.detail ?? (text || `HTTP status ${status}`)), { hint: HINT });
}

/**
 * Replacements of fetch have their own class.
 * @param {any} result
 * @returns {result is Response}
 */
function isResponse(result) {
  return typeof result?.ok === "boolean" && typeof result.text === "function";
}
