import { checkedSegment, positive } from "./options.js";

/** @import { Scope, TokenInfo } from "./results.js" */

/** This peer's API tokens. Get it from `http.tokens`. Unknown options reach the router, so that a misspelt restriction is refused. */
export class Tokens {
  #http;

  /** @param {import("./http.js").HttpApi} http */
  constructor(http) {
    this.#http = http;
  }

  /**
   * Creates a token with no more scopes and no later expiry than the caller's credential.
   * @param {{scopes?: Scope[], ttlMs?: number, label?: string}} [options]
   * @returns {Promise<TokenInfo & {token: string}>}
   */
  async create({ ttlMs, ...others } = {}) {
    const ttl = ttlMs === undefined ? undefined : `${positive("ttlMs", ttlMs, Number.MAX_SAFE_INTEGER)}ms`;
    return this.#http.request("POST", "/v1/tokens", { json: { ttl, ...others } });
  }

  /**
   * Lists the valid tokens, without their secrets.
   * @returns {Promise<{tokens: TokenInfo[]}>}
   */
  async list() {
    return this.#http.request("GET", "/v1/tokens");
  }

  /**
   * Revokes a token and ends its sessions.
   * @param {string} id
   * @param {{compromised?: boolean}} [options] `compromised` also pauses the webhooks and fails the schedules that the token created
   * @returns {Promise<void>}
   */
  async revoke(id, options) {
    return this.#http.request("DELETE", `/v1/tokens/${checkedSegment("id", id)}`, { query: options });
  }
}
