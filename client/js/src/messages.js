// Converts between the public types and the JSON form of session.proto.
import { decodeText, labelledUtf8 } from "./charset.js";
import { PeerLinkError } from "./errors.js";
import { isName, isPrintable, positive } from "./options.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { AcceptedSends, Attached, Messages, WireReceipt } from "./wire.js" */

/**
 * @typedef {object} SendOptions
 * @property {string} [contentType] the default is UTF-8 text for a string, and `application/octet-stream` for bytes
 * @property {Record<string, string>} [headers]
 * @property {string} [inReplyTo] the id of the message that this one answers
 * @property {number} [ttlMs] how long the message waits for its recipients
 * @property {boolean} [receipts] false produces no receipts; `track` still works
 * @property {string} [idempotencyKey] for 24 hours, a repeat to the same recipient with the same key gets the first result and sends nothing
 * @property {string} [orderKey] the jobs of a queue that share a key run one at a time, in order; 1 to 128 bytes
 * @property {number} [thread] replies in the thread of the message with this sequence
 * @property {readonly string[]} [mentions] up to 50 peer names; the routers drop non-members, and peers that block the sender
 */

/** @typedef {{id: string, conversation: string, sequence: number, sentAt: Date, recipients: number}} Sent */

/**
 * @typedef {object} Content
 * @property {string} id such as `alice~bob/17`
 * @property {string} conversation
 * @property {number} sequence
 * @property {string} sender
 * @property {string | undefined} group
 * @property {Date} sentAt
 * @property {Date} expiresAt
 * @property {Date} [editedAt] when the sender last replaced the body
 * @property {string} contentType
 * @property {Record<string, string>} headers
 * @property {string | undefined} inReplyTo
 * @property {number} [thread] for a reply: the sequence of its thread's root
 * @property {string[]} [mentions] in alphabetical order
 * @property {number} [replies] for a root that comes from the history: how many replies its thread has
 * @property {number} [lastReply] with `replies`: the sequence of the last one
 * @property {number} [omittedBytes] the size of a body that `maxBody` has omitted. `body` is then empty, and `http.body` reads it.
 * @property {Uint8Array} body
 * @property {string} text the body decoded by the charset of `contentType`, or as UTF-8
 */

/**
 * @typedef {object} MessageControls
 * @property {number} attempt counts this client's handler calls for the message, from 1
 * @property {() => void} markRead marks the conversation as read up to this message, as soon as the message is confirmed
 * @property {(reason: string) => void} reject gives up on the message once the handler ends, so that its sender sees FAILED
 * @property {(content: string | Uint8Array, options?: SendOptions) => Promise<Sent>} reply
 */

/** @typedef {Content & MessageControls} Message */
/** @typedef {(message: Content, content: string | Uint8Array, options?: SendOptions) => Promise<Sent>} Replier */

/**
 * Covers the messages that this peer sent in the conversation, from `firstSequence` to `lastSequence`.
 * @typedef {object} Receipt
 * @property {"DELIVERED" | "READ" | "LEFT" | "EXPIRED" | "FAILED" | "CANCELLED"} state
 * @property {string} peer
 * @property {string} conversation
 * @property {number} firstSequence
 * @property {number} lastSequence
 * @property {Date} at
 * @property {boolean} job if true, `peer` is the worker, or the queue if no worker ended the job
 * @property {string} [reason] with FAILED
 * @property {number} [attempts] with FAILED
 */

// Far above what a router accepts. It only keeps a request from exceeding the frame limit, which would end the session.
const METADATA_CHARACTERS_MAX = 16_384;
const ORDER_KEY_BYTES_MAX = 128;
const MENTIONS_MAX = 50;
const encoder = new TextEncoder();

/** @param {string | number | undefined} value */
export function number(value) {
  return Number(value ?? 0);
}

/** @param {string} id */
export function parseId(id) {
  const match = /^([\w.~-]{1,129})\/([1-9]\d{0,14})$/.exec(id);
  if (!match) throw new PeerLinkError("BAD_ID", "this is not a message id", { hint: "an id looks like alice~bob/17" });
  return { conversation: match[1].toLowerCase(), sequence: Number(match[2]) };
}

/**
 * @param {string} to
 * @param {string | Uint8Array} content
 * @param {SendOptions} options
 */
export function sendRequest(to, content, { contentType, headers = {}, inReplyTo, ttlMs, receipts = true, idempotencyKey, orderKey, thread, mentions, ...unknown }) {
  reportUnknown("send", unknown);
  const isText = typeof content === "string";
  if (!isText && !(content instanceof Uint8Array)) throw new TypeError("the content must be a string or a Uint8Array");
  const key = String(idempotencyKey ?? "");
  if (![to, contentType ?? "", inReplyTo ?? "", key, ...Object.entries(headers).flat()].every(isWellFormed)) {
    throw new TypeError("the recipient, contentType, inReplyTo, idempotencyKey and headers must be strings without unpaired surrogates");
  }
  if (orderKey !== undefined && !(isPrintable(orderKey) && orderKey && encoder.encode(orderKey).length <= ORDER_KEY_BYTES_MAX)) {
    throw new RangeError(`orderKey must be a string of 1 to ${ORDER_KEY_BYTES_MAX} bytes without control characters`);
  }
  const metadata = {
    to,
    content_type: isText ? contentType && labelledUtf8(contentType) : (contentType ?? "application/octet-stream"),
    ttl_ms: ttlMs === undefined ? undefined : String(positive("ttlMs", ttlMs, Number.MAX_SAFE_INTEGER)),
    headers: Object.entries(headers).map(([name, value]) => ({ name, value })),
    in_reply_to: inReplyTo,
    no_receipts: !receipts,
    idempotency_key: key || undefined,
    order_key: orderKey,
    thread: thread === undefined ? undefined : String(positive("thread", thread, Number.MAX_SAFE_INTEGER)),
    mentions: checkedMentions(mentions),
  };
  const metadataLength = JSON.stringify(metadata).length;
  if (metadataLength > METADATA_CHARACTERS_MAX) throw new RangeError("the recipient, the headers or another option is too long");
  const body = isText ? encoder.encode(content) : content;
  return { request: { send: { ...metadata, bodies: [toBase64(body)] } }, bodyBytes: body.length, bytes: body.length + metadataLength };
}

/**
 * Returns a copy, or undefined for an empty list.
 * @param {readonly string[]} [mentions]
 * @returns {string[] | undefined}
 */
function checkedMentions(mentions = []) {
  if (!Array.isArray(mentions)) throw new TypeError("mentions must be an array of peer names");
  if (mentions.length > MENTIONS_MAX || !mentions.every(isName)) {
    throw new PeerLinkError("BAD_MENTIONS", `mentions must have at most ${MENTIONS_MAX} valid names`, { hint: "pass peer names, without an @" });
  }
  return mentions.length > 0 ? [...mentions] : undefined;
}

/**
 * @param {AcceptedSends} accepted
 * @param {number} index the position in its run
 * @returns {Sent}
 */
export function toSent(accepted, index) {
  const { conversation } = accepted;
  const sequence = number(accepted.first_message_sequence) + index;
  const sentAt = new Date(number(accepted.sent_at_ms));
  return { id: `${conversation}/${sequence}`, conversation, sequence, sentAt, recipients: number(accepted.recipients) };
}

/**
 * @param {Messages} run
 * @param {number} index
 * @returns {Content}
 */
export function toContent(run, index) {
  const sequence = number(run.first_sequence) + index;
  const body = fromBase64(run.bodies[index]);
  return {
    id: `${run.conversation}/${sequence}`,
    conversation: run.conversation,
    sequence,
    sender: run.sender,
    group: run.group,
    sentAt: new Date(number(run.sent_at_ms)),
    expiresAt: new Date(number(run.expires_at_ms)),
    ...(run.edited_at_ms && { editedAt: new Date(number(run.edited_at_ms)) }),
    contentType: run.content_type ?? "text/plain; charset=utf-8",
    headers: Object.fromEntries((run.headers ?? []).map((header) => [header.name, header.value ?? ""])),
    inReplyTo: run.in_reply_to,
    ...(run.thread && { thread: number(run.thread) }),
    ...(run.mentions && { mentions: run.mentions }),
    ...(run.omitted_bytes?.[index] && { omittedBytes: run.omitted_bytes[index] }),
    body,
    get text() {
      return decodeText(body, run.content_type ?? "");
    },
  };
}

/**
 * @param {import("./results.js").StoredMessage} json a message as the HTTP API returns it
 * @returns {Content}
 */
export function fromJson(json) {
  const body = json.body_base64 === undefined ? encoder.encode(json.text) : fromBase64(json.body_base64);
  return {
    id: json.id,
    ...parseId(json.id),
    sender: json.sender,
    group: json.group,
    sentAt: new Date(json.sent_at),
    expiresAt: new Date(json.expires_at),
    ...(json.edited_at && { editedAt: new Date(json.edited_at) }),
    contentType: json.content_type,
    headers: json.headers ?? {},
    inReplyTo: json.in_reply_to,
    ...(json.thread && { thread: json.thread }),
    ...(json.mentions && { mentions: json.mentions }),
    ...(json.replies && { replies: json.replies, lastReply: json.last_reply }),
    ...(json.omitted_bytes && { omittedBytes: json.omitted_bytes }),
    body,
    text: json.text ?? decodeText(body, json.content_type),
  };
}

/**
 * @param {Messages} run
 * @param {number} index
 * @returns {import("./results.js").StoredMessage}
 */
export function toJson(run, index) {
  const { id, sender, group, sentAt, expiresAt, editedAt, contentType, headers, inReplyTo, thread, mentions, omittedBytes } = toContent(run, index);
  const times = { sent_at: sentAt.toJSON(), expires_at: expiresAt.toJSON(), edited_at: editedAt?.toJSON() };
  const content = { content_type: contentType, headers, in_reply_to: inReplyTo, body_base64: run.bodies[index], retracted: run.retracted };
  const rare = {
    ...(omittedBytes && { omitted_bytes: omittedBytes }),
    ...(run.imported && { imported: true }),
    ...(run.version && { version: number(run.version) }),
    ...(run.replies && { replies: number(run.replies) }),
    ...(run.last_reply && { last_reply: number(run.last_reply) }),
    ...(run.reactions && { reactions: run.reactions.map(({ key, count, mine = false }) => ({ key, count, mine })) }),
  };
  return { id, sender, group, ...times, ...content, thread, mentions, ...rare };
}

/**
 * @param {WireReceipt} receipt
 * @returns {Receipt}
 */
export function toReceipt(receipt) {
  return {
    state: receipt.cancelled ? "CANCELLED" : receipt.kind,
    peer: receipt.peer,
    conversation: receipt.conversation,
    firstSequence: number(receipt.from_sequence),
    lastSequence: number(receipt.up_to_sequence),
    at: new Date(number(receipt.at_ms)),
    job: receipt.job ?? false,
    ...(receipt.kind === "FAILED" && { reason: receipt.failure?.reason ?? "", attempts: number(receipt.failure?.attempts) }),
  };
}

/**
 * Restores the state CANCELLED, which routers before version 0.9.0 report as EXPIRED with a flag.
 * @template {{state: string, cancelled?: boolean}} T
 * @param {T} status
 * @returns {T}
 */
export function withCancellation(status) {
  return status.cancelled ? { ...status, state: "CANCELLED" } : status;
}

/**
 * A router ends the session if a frame contains an unpaired surrogate.
 * @param {unknown} value
 */
function isWellFormed(value) {
  return typeof value === "string" && !/\p{Surrogate}/u.test(value);
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  let binary = "";
  for (let start = 0; start < bytes.length; start += 8192) binary += String.fromCharCode(...bytes.subarray(start, start + 8192));
  return btoa(binary);
}

/** @param {string} text */
export function fromBase64(text) {
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}
