import { checkedSegment, retentionOf } from "./options.js";
import { reportUnknown } from "./unknown-options.js";
import { Webhook } from "./webhooks.js";

/** @import { AddedMembers, GroupInfo } from "./results.js" */

/** @typedef {{display_name?: string, description?: string, tags?: string[], listed?: boolean}} UserProfile */

/** Manages the users and groups of a JWT issuer. Get it from `http.backEnd(issuer)`. An operator must have granted the issuer to this peer. */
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
   * @param {UserProfile & {suspended?: boolean}} [profile] `suspended` suspends or restores the user; the fields that are omitted keep their values
   * @returns {Promise<{name: string, created: boolean, suspended?: boolean}>} `name` is the user's peer name
   */
  async putUser(subject, { display_name, description, tags, listed, suspended, ...unknown } = {}) {
    reportUnknown("putUser", unknown);
    return this.#http.request("PUT", this.#user(subject), { json: { display_name, description, tags, listed, suspended } });
  }

  /**
   * Erases a user for good. The name stays reserved.
   * @param {string} subject
   * @returns {Promise<{name: string}>}
   */
  async eraseUser(subject) {
    return this.#http.request("DELETE", this.#user(subject));
  }

  /**
   * Creates a managed group unless it exists, and adds members. The back end has an owner's rights, but is not a member. Safe to repeat.
   * @param {string} name
   * @param {Omit<import("./http.js").GroupSettings, "private"> & {members?: string[]}} [options] `members` has up to 1,000 subjects or
   *     peer names; the settings apply only to a new group
   * @returns {Promise<GroupInfo & AddedMembers & {created: boolean}>}
   */
  async putGroup(name, { retentionMs, ...others } = {}) {
    const json = { retention: retentionOf(retentionMs), ...others };
    return this.#http.request("PUT", `${this.#path}/groups/${checkedSegment("name", name)}`, { json });
  }

  /**
   * Deletes a managed group. Its name stays taken.
   * @param {string} name
   * @param {{history?: boolean}} [options] `history` also cancels the pending messages and deletes the history, even of a deleted group
   * @returns {Promise<void>}
   */
  async deleteGroup(name, { history, ...unknown } = {}) {
    reportUnknown("deleteGroup", unknown);
    await this.#http.request("DELETE", `/v1/groups/${checkedSegment("name", name)}`, { query: { history: history || undefined } });
  }

  /**
   * Lists the issuer's managed groups by name.
   * @param {import("./http.js").Page} [page] `after` is the previous page's `cursor`
   * @returns {Promise<{groups: GroupInfo[], more: boolean, cursor?: string}>}
   */
  groups(page) {
    return this.#http.request("GET", `${this.#path}/groups`, { query: page });
  }

  /** @param {string} subject */
  #user(subject) {
    return `${this.#path}/users/${checkedSegment("subject", subject)}`;
  }
}
