import { bytes } from "../lib/format.js";

/**
 * What the console shows of a message.
 * @typedef {object} ChatMessage
 * @property {string} id
 * @property {number} sequence
 * @property {string} sender
 * @property {Date} sentAt
 * @property {string} text the start of a text body
 * @property {string} note describes what `text` leaves out; empty if it is the whole body
 * @property {boolean} code whether the body is structured text, such as JSON
 * @property {[string, string][]} headers
 * @property {string | undefined} inReplyTo
 * @property {boolean} [retracted]
 */

/** Bounds the memory and the layout time of one message. */
const TEXT_CHARACTERS_MAX = 16_000;

const sequenceOf = (/** @type {string} */ id) => Number(id.slice(id.lastIndexOf("/") + 1));

/**
 * The name under which a peer sees a conversation: the other peer's or the group's.
 * @param {string} conversation
 * @param {string} self
 */
export function nameOf(conversation, self) {
  const [first, second = first] = conversation.split("~");
  return first === self ? second : first;
}

/** @param {import("peerlink").Content | import("peerlink").TimelineMessage} content */
export function fromContent(content) {
  // A replacement character marks malformed bytes, unless the sender wrote it in UTF-8.
  const decoded = content.text;
  const text = decoded.includes("\uFFFD") && !isUtf8(content.body) ? undefined : decoded;
  return chatMessage({ ...content, text, size: content.body.length });
}

/** @param {Uint8Array} body */
function isUtf8(body) {
  try {
    new TextDecoder("utf-8", { fatal: true }).decode(body);
    return true;
  } catch {
    return false;
  }
}

/** @param {Record<string, any>} json from the HTTP API */
export function fromJson({ id, sender, sent_at, content_type, headers, in_reply_to, text, body_base64 = "", retracted }) {
  const size = atob(body_base64).length;
  return chatMessage({ id, sender, sentAt: new Date(sent_at), contentType: content_type, headers, inReplyTo: in_reply_to, text, size, retracted });
}

/**
 * @param {{id: string, sender: string, sentAt: Date, contentType?: string, headers?: Record<string, string>, inReplyTo?: string,
 *     text?: string, size?: number, retracted?: boolean, withheld?: boolean}} parts `text` is absent if the body is not text, and only then
 *     is `size` needed
 * @returns {ChatMessage}
 */
function chatMessage({ id, sender, sentAt, contentType = "text/plain", headers = {}, inReplyTo, text, size = 0, retracted, withheld }) {
  const common = { id, sequence: sequenceOf(id), sender, sentAt, headers: Object.entries(headers), inReplyTo };
  if (retracted) return { ...common, text: "", note: "Message retracted", code: false, retracted };
  if (withheld) return { ...common, text: "", note: "Edited after you left", code: false };
  if (contentType === "application/peerlink-e2ee") return { ...common, text: "", note: "End-to-end encrypted message", code: false };
  if (text === undefined) return { ...common, text: "", note: `${bytes(size)} of ${contentType}`, code: false };
  const omitted = text.length - TEXT_CHARACTERS_MAX;
  return {
    ...common,
    text: text.slice(0, TEXT_CHARACTERS_MAX),
    note: omitted > 0 ? `${omitted.toLocaleString()} more characters are not shown` : text ? "" : "Empty message",
    code: /json|xml|yaml/.test(contentType),
  };
}

/** One line for lists and quotations. */
export const excerpt = (/** @type {ChatMessage} */ message) => message.text.slice(0, 200) || message.note;
