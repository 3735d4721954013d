import { checkedSegment } from "./options.js";

/** The peers whose direct messages and invitations this peer refuses. Get it from `http.blocks`. */
export class Blocks {
  #http;

  /** @param {import("./http.js").HttpApi} http */
  constructor(http) {
    this.#http = http;
  }

  /**
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async add(peer) {
    return this.#http.request("PUT", `/v1/blocked/${checkedSegment("peer", peer)}`);
  }

  /**
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async remove(peer) {
    return this.#http.request("DELETE", `/v1/blocked/${checkedSegment("peer", peer)}`);
  }

  /**
   * @param {import("./http.js").Page} [page]
   * @returns {Promise<{blocked: {peer: string}[], more: boolean}>}
   */
  async list(page) {
    return this.#http.request("GET", "/v1/blocked", { query: page });
  }
}
