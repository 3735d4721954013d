import { bytes } from "../lib/format.js";

/**
 * What the console shows of a message.
 * @typedef {object} ChatMessage
 * @property {string} text the start of a text body
 * @property {string} note describes what `text` leaves out; empty if it is the whole body
 * @property {boolean} code whether the body is structured text, such as JSON
 * @property {[string, string][]} headers
 */

/** Bounds the memory and the layout time of one message. */
const TEXT_CHARACTERS_MAX = 16_000;
const MENTIONS_MAX = 50;

/**
 * The name under which a peer sees a conversation: the other peer's or the group's.
 * @param {string} conversation
 * @param {string} self
 */
export function nameOf(conversation, self) {
  const [first, second = first] = conversation.split("~");
  return first === self ? second : first;
}

/**
 * Returns the first 50 names that follow an @ at the start of a word. The routers drop those that are not members.
 * @param {string} text
 */
export function mentionsIn(text) {
  const names = [...text.matchAll(/(?<![\p{L}\p{N}_./-])@([a-zA-Z0-9](?:[\w.-]{0,62}\w)?)/gu)].map(([, name]) => name.toLowerCase());
  return [...new Set(names)].slice(0, MENTIONS_MAX);
}

/** @param {import("peerlink").TimelineMessage} content */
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
export function fromJson({ content_type, text, body_base64 = "", retracted, withheld }) {
  return chatMessage({ contentType: content_type, text, size: atob(body_base64).length, retracted, withheld });
}

/**
 * @param {{contentType?: string, headers?: Record<string, string>, text?: string, size: number, retracted?: boolean, withheld?: boolean}} parts
 *     `text` is absent if the body is not text
 * @returns {ChatMessage}
 */
function chatMessage({ contentType = "text/plain", headers = {}, text, size, retracted, withheld }) {
  const common = { headers: Object.entries(headers) };
  if (retracted) return { ...common, text: "", note: "Message retracted", code: false };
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

/** @param {import("peerlink").MessagePreview} message */
export const preview = (message) => excerpt(chatMessage({ ...message, text: message.binary ? undefined : message.text, size: message.bytes }));
