// What the clients of all systems share.
import WebSocket from "ws";
import { port } from "../servers/ports.js";

/**
 * A body has 100 bytes, and holds the message's number.
 * @param {number} id
 */
export const body = (id) => String(id).padStart(100, "0");

/**
 * Returns the web addresses in the order in which a user tries them. The users of a dead node spread over both others.
 * @param {import("../types.js").Site} site
 * @param {number} user
 */
export function addresses(site, user) {
  const step = 1 + (Math.floor(user / 3) % 2);
  return [0, 1, 2].map((attempt) => `127.0.0.1:${port(site, "web", 1 + ((user + attempt * step) % 3))}`);
}

/**
 * Returns a random time in the upper half of a pause.
 * @param {number} ms
 */
export const jitter = (ms) => ms * (0.5 + Math.random() / 2);

export class Socket extends WebSocket {
  /**
   * @param {string} url
   * @param {string} [protocol]
   */
  constructor(url, protocol) {
    super(url, protocol, { perMessageDeflate: false, skipUTF8Validation: true });
  }
}
