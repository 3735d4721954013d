import { PeerLinkError } from "./errors.js";
import { reportUnknown } from "./unknown-options.js";

/** @typedef {"connected" | "reconnecting" | "closed"} State */

/**
 * @typedef {object} Options
 * @property {string | string[]} url the web port of one or several routers, such as `http://localhost:7421`
 * @property {string | (() => string | Promise<string>)} [token] a function is called again when a router rejects its last token
 * @property {typeof WebSocket} [WebSocket] replaces `globalThis.WebSocket`
 * @property {typeof fetch} [fetch] replaces `globalThis.fetch`
 * @property {(error: PeerLinkError) => void} [onError] gets the errors that belong to no call; the default is `console.error`
 * @property {(state: State) => void} [onState]
 * @property {boolean} [autoConfirm] the client subscribes by itself, and confirms each message once it has called the `onMessage` listeners
 * @property {boolean} [exactStates] has no effect: the client always reports every state as it is
 * @property {boolean} [reportCancellations] has no effect either
 * @property {number} [connectTimeoutMs] how long `connect` keeps trying
 * @property {number} [attachTimeoutMs] how long one router may take to accept a session
 * @property {number} [requestTimeoutMs] how long a send or an HTTP request may go without progress
 * @property {number} [pingIntervalMs]
 * @property {number} [silenceTimeoutMs] how long a router may leave pings unanswered
 * @property {number} [reconnectMinMs]
 * @property {number} [reconnectMaxMs]
 * @property {number} [maxOutboxRequests]
 * @property {number} [maxOutboxBytes]
 */

const DEFAULTS = {
  connectTimeoutMs: 30_000,
  attachTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  pingIntervalMs: 1_000,
  silenceTimeoutMs: 5_000,
  reconnectMinMs: 50,
  reconnectMaxMs: 5_000,
  maxOutboxRequests: 10_000,
  maxOutboxBytes: 32 << 20,
};

const KNOWN = ["url", "token", "WebSocket", "fetch", "onError", "onState", "autoConfirm", "exactStates", "reportCancellations", ...Object.keys(DEFAULTS)];

/** @typedef {typeof DEFAULTS} Limits */

/**
 * @param {string} owner
 * @param {Options} options
 */
export function reportUnknownOptions(owner, options) {
  reportUnknown(owner, Object.fromEntries(Object.entries(options).filter(([name]) => !KNOWN.includes(name))));
}

/** @param {Options} options */
export function limitsOf(options) {
  const limits = { ...DEFAULTS };
  for (const key of /** @type {(keyof Limits)[]} */ (Object.keys(DEFAULTS))) {
    limits[key] = positive(key, options[key] ?? DEFAULTS[key]);
  }
  return limits;
}

/**
 * @param {string} name
 * @param {number} value
 * @param {number} [max] the default is the longest delay that timers support
 */
export function positive(name, value, max = 2 ** 31 - 1) {
  if (!Number.isInteger(value) || value < 1 || value > max) throw new RangeError(`${name} must be an integer from 1 to ${max}`);
  return value;
}

/**
 * Whether a value is a string without control characters and unpaired surrogates.
 * @param {unknown} value
 */
export function isPrintable(value) {
  return typeof value === "string" && !/[\p{Control}\p{Surrogate}]/u.test(value);
}

/**
 * Whether a value can be the name of a peer or a group.
 * @param {unknown} value
 */
export function isName(value) {
  return typeof value === "string" && /^[a-z0-9][a-z0-9._-]{0,63}$/i.test(value);
}

/** @param {number | "default" | undefined} ms */
export function retentionOf(ms) {
  return ms === undefined || ms === "default" ? ms : `${positive("retentionMs", ms, Number.MAX_SAFE_INTEGER)}ms`;
}

/**
 * Encodes a part of a path. It refuses the values that would address something else: URLs resolve dot segments, and `undefined` is valid text.
 * @param {string} name
 * @param {string} value
 */
export function checkedSegment(name, value) {
  if (typeof value !== "string" || /^\.{0,2}$/.test(value)) throw new TypeError(`${name} must be a string other than "", "." and ".."`);
  return encodeURIComponent(value);
}

/** @param {Options} options */
export function urlsOf({ url }) {
  const urls = [url].flat();
  if (urls.length === 0 || !urls.every((each) => /^https?:\/\/[^/]/.test(each))) {
    throw new TypeError("url must be one or several http:// or https:// URLs, such as http://localhost:7421");
  }
  return urls.map((each) => new URL(each).href.replace(/\/+$/, ""));
}

/** @param {Options} options */
export function webSocketOf(options) {
  const found = options.WebSocket ?? globalThis.WebSocket;
  if (found) return found;
  throw new PeerLinkError("NO_WEBSOCKET", "this runtime has no WebSocket", {
    hint: "pass the WebSocket option",
  });
}

/**
 * Checks the option `maxBody`.
 * @param {number | undefined} bytes
 */
export function maxBodyOf(bytes) {
  if (bytes !== undefined && !(Number.isInteger(bytes) && bytes >= 0 && bytes < 2 ** 31)) throw new RangeError("maxBody must be a number of bytes, or 0");
  return bytes;
}

/** @param {"apart" | undefined} threads the option of a list */
export function isApart(threads) {
  if (threads !== undefined && threads !== "apart") throw new RangeError('threads must be "apart"');
  return threads === "apart";
}
