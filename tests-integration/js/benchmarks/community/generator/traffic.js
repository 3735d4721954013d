// Counts what the members' apps send.
import WebSocket from "ws";
import { sum } from "../../chat/statistics.js";

/**
 * @typedef {object} Counts
 * @property {Record<string, number>} http requests by route
 * @property {Record<string, number>} websocket requests by kind, without the load's posts and replies
 * @property {Record<string, number>} frames the other WebSocket frames by kind, such as pings. They are not requests.
 * @property {number[]} byMember HTTP and WebSocket requests
 * @property {number} refused HTTP requests that found no server. The other counts omit them.
 */

/** The segment after each of these names an object. */
const COLLECTIONS = /\/(conversations|groups|messages|reactions|threads|peers|rooms|m\.read\.private|m\.room\.message|m\.reaction)\/[^/]+/g;

/** @param {Record<string, number>} counts */
export const totalOf = (counts) => sum(Object.values(counts));

/** @param {Counts} counts */
export const requestsOf = ({ http, websocket }) => totalOf(http) + totalOf(websocket);

export class Traffic {
  /** @type {Counts} */
  #counts;
  /** The errors that the apps have reported, by code. @type {Record<string, number>} */
  errors = {};

  /** @param {number} members */
  constructor(members) {
    this.#counts = { http: {}, websocket: {}, frames: {}, byMember: Array(members).fill(0), refused: 0 };
  }

  get requests() {
    return requestsOf(this.#counts);
  }

  sample() {
    return structuredClone(this.#counts);
  }

  /**
   * @param {Counts} from
   * @returns {Counts}
   */
  since(from) {
    const to = this.#counts;
    return {
      http: difference(to.http, from.http),
      websocket: difference(to.websocket, from.websocket),
      frames: difference(to.frames, from.frames),
      byMember: to.byMember.map((count, member) => count - from.byMember[member]),
      refused: to.refused - from.refused,
    };
  }

  /** @param {unknown} error */
  noteError(error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    add(this.errors, code ?? message, 1);
  }

  /**
   * Returns a `fetch` that counts a member's requests.
   * @param {number} member
   * @param {typeof fetch} send
   * @returns {typeof fetch}
   */
  fetchOf(member, send) {
    const counts = this.#counts;
    return async (url, init) => {
      const { pathname } = url instanceof URL ? url : new URL(String(url));
      const route = `${init?.method ?? "GET"} ${pathname.replace(COLLECTIONS, "/$1/*")}`;
      this.#count(member, counts.http, route, 1);
      try {
        return await send(url, init);
      } catch (error) {
        if (/** @type {{cause?: {code?: string}}} */ (error).cause?.code === "ECONNREFUSED") {
          this.#count(member, counts.http, route, -1);
          counts.refused++;
        }
        throw error;
      }
    };
  }

  /**
   * Returns a WebSocket class that counts a member's frames.
   * @param {number} member
   */
  webSocketOf(member) {
    const onSend = (/** @type {string} */ text) => this.#countFrame(member, JSON.parse(text));
    // All sockets share one class, which keeps the calls inside `ws` monomorphic.
    const constructor = function (/** @type {string} */ url) {
      return new ObservedSocket(url, onSend);
    };
    return /** @type {typeof globalThis.WebSocket} */ (/** @type {unknown} */ (constructor));
  }

  /**
   * @param {number} member
   * @param {{requests?: {requests: object[]}}} frame
   */
  #countFrame(member, frame) {
    if (!frame.requests) return add(this.#counts.frames, Object.keys(frame)[0], 1);
    for (const request of frame.requests.requests) {
      if (!("send" in request)) this.#count(member, this.#counts.websocket, Object.keys(request)[0], 1);
    }
  }

  /**
   * @param {number} member
   * @param {Record<string, number>} counts
   * @param {string} key
   * @param {number} amount
   */
  #count(member, counts, key, amount) {
    add(counts, key, amount);
    this.#counts.byMember[member] += amount;
  }
}

class ObservedSocket extends WebSocket {
  #onSend;

  /**
   * @param {string} url
   * @param {(text: string) => void} onSend
   */
  constructor(url, onSend) {
    super(url, { perMessageDeflate: false, skipUTF8Validation: true });
    this.#onSend = onSend;
  }

  /** @param {string} text */
  send(text) {
    this.#onSend(text);
    super.send(text);
  }
}

/**
 * @param {Record<string, number>} counts
 * @param {string} key
 * @param {number} amount
 */
function add(counts, key, amount) {
  counts[key] = (counts[key] ?? 0) + amount;
}

/**
 * Returns the counts that have risen, the largest rise first.
 * @param {Record<string, number>} to
 * @param {Record<string, number>} from
 */
function difference(to, from) {
  const rises = Object.entries(to).map(([key, count]) => /** @type {const} */ ([key, count - (from[key] ?? 0)]));
  return Object.fromEntries(rises.filter(([, rise]) => rise > 0).sort((one, other) => other[1] - one[1]));
}
