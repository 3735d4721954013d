// Recognizes handlers whose code a call does not run. Confirming after such a call would lose the message.
import { PeerLinkError } from "./errors.js";

const HINT = "use a plain or an async function";

/** @param {unknown} handler */
export function requireHandler(handler) {
  if (typeof handler !== "function") throw new TypeError("the handler must be a function");
  if (tagOf(handler).endsWith("GeneratorFunction]") || /^class[\s{]/.test(Function.prototype.toString.call(handler))) {
    throw new TypeError(`the handler must not be a generator or a class; ${HINT}`);
  }
}

/**
 * @param {unknown} result what a handler resolved with
 * @returns {PeerLinkError | undefined} the error to report if the handler only wraps a generator
 */
export function refusalOf(result) {
  if (!/ (Async)?Generator]$/.test(tagOf(result))) return undefined;
  return new PeerLinkError("HANDLER_FAILED", "the handler returned a generator instead of running it, and is not called again", { hint: HINT });
}

/** @param {unknown} value */
function tagOf(value) {
  return Object.prototype.toString.call(value);
}
