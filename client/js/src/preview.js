import { fromJson } from "./messages.js";

/** @import { StoredMessage } from "./results.js" */

/**
 * The start of a message in a list. `text` has at most 200 characters, and `bytes` is the size of the whole body. A `binary`
 * body is not text in its charset. A `withheld` message was edited after this peer left the group, and has no text.
 * @typedef {{id: string, sequence: number, sender: string, sentAt: Date, contentType: string, text: string, bytes: number,
 *     binary: boolean, retracted: boolean, withheld?: boolean}} MessagePreview
 */

const PREVIEW_CHARACTERS_MAX = 200;
/** The content types whose bodies the routers never omit. */
const TEXT_TYPE = /^ *(text\/.*|application\/([^;]*\+)?json *(;.*)?)?$/i;

/**
 * @param {StoredMessage} json
 * @returns {MessagePreview}
 */
export function previewOf(json) {
  const { id, sequence, sender, sentAt, contentType, text, body, omittedBytes } = fromJson(json);
  const start = [...text.slice(0, 2 * PREVIEW_CHARACTERS_MAX)].slice(0, PREVIEW_CHARACTERS_MAX).join("");
  // A replacement character marks malformed bytes, unless the sender wrote it in UTF-8. A push cuts a long body, maybe within a character.
  const isCut = omittedBytes !== undefined && body.length > 0;
  const binary = isCut ? start.includes("\uFFFD") : omittedBytes !== undefined || (text.includes("\uFFFD") && !isUtf8(body));
  const { retracted = false, withheld } = json;
  return { id, sequence, sender, sentAt, contentType, text: start, bytes: omittedBytes ?? body.length, binary, retracted, ...(withheld && { withheld }) };
}

/**
 * Returns the preview that a read with this limit would give. A push or an inbox can carry a body that the read omits.
 * @param {StoredMessage} json
 * @param {number} [maxBody]
 */
export function pushedPreviewOf(json, maxBody = Infinity) {
  const preview = previewOf(json);
  return preview.bytes > maxBody && !TEXT_TYPE.test(preview.contentType) ? { ...preview, text: "", binary: true } : preview;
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
