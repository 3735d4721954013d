import { checkedSegment } from "./options.js";
import { reportUnknown } from "./unknown-options.js";
import { Webhook } from "./webhooks.js";

/** @typedef {{display_name?: string, description?: string, tags?: string[], listed?: boolean}} UserProfile */

/** Manages the users of a JWT issuer. Get it from `http.backEnd(issuer)`. An operator must have granted the issuer to this peer. */
export class BackEnd {
  #http;
  #path;

  /**
   * @param {import("./http.js").HttpApi} http
   * @param {string} issuer
   */
  constructor(http, issuer) {
    this.#http = http;
    this.#path = `/v1/issuers/${checkedSegment("issuer", issuer)}`;
    /**
     * The `notify` webhook for all of the issuer's users.
     * @readonly
     */
    this.webhook = new Webhook(http, `${this.#path}/webhook`);
  }

  /**
   * Creates a user unless it exists, so that it can receive before its first login. Safe to repeat.
   * @param {string} subject the value of the name claim in the user's JWTs
   * @param {UserProfile} [profile] if it has a field, it replaces the user's profile
   * @returns {Promise<{name: string, created: boolean}>} `name` is the user's peer name
   */
  async putUser(subject, { display_name, description, tags, listed, ...unknown } = {}) {
    reportUnknown("putUser", unknown);
    return this.#http.request("PUT", this.#user(subject), { json: { display_name, description, tags, listed } });
  }

  /**
   * Erases a user for good. The name stays reserved.
   * @param {string} subject
   * @returns {Promise<{name: string}>}
   */
  async eraseUser(subject) {
    return this.#http.request("DELETE", this.#user(subject));
  }

  /** @param {string} subject */
  #user(subject) {
    return `${this.#path}/users/${checkedSegment("subject", subject)}`;
  }
}
