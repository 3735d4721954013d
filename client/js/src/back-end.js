import { Follower } from "./follow.js";
import { checkedSegment, retentionOf } from "./options.js";
import { reportUnknown } from "./unknown-options.js";
import { Webhook } from "./webhooks.js";

/** @import { AddedMembers, FeedPage, GroupInfo, IssuerUser, Reactor } from "./results.js" */

/** @typedef {{display_name?: string, description?: string, tags?: string[], listed?: boolean}} UserProfile */

/**
 * `sender` is a user's subject or peer name, or the back end's name. A message needs either `text` or `body_base64`, unless it is `retracted`.
 * @typedef {{sender: string, sent_at: string | Date, text?: string, body_base64?: string, content_type?: string,
 *     headers?: Record<string, string>, in_reply_to?: string, retracted?: boolean, thread?: number, mentions?: string[],
 *     edited_at?: string | Date, reactions?: {key: string, users: string[]}[]}} ImportedMessage
 */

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
   * @param {UserProfile & {suspended?: boolean, role?: "member" | "guest"}} [profile] `suspended` suspends or restores the user; omitted fields keep their values
   * @returns {Promise<{name: string, created: boolean, suspended?: boolean}>} `name` is the user's peer name
   */
  async putUser(subject, { display_name, description, tags, listed, suspended, role, ...unknown } = {}) {
    reportUnknown("putUser", unknown);
    return this.#http.request("PUT", this.#user(subject), { json: { display_name, description, tags, listed, suspended, role } });
  }

  /**
   * @param {string} subject or the user's peer name
   * @returns {Promise<IssuerUser>}
   */
  async getUser(subject) {
    return this.#http.request("GET", this.#user(subject));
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
   * @param {Omit<import("./http.js").NewGroupSettings, "private"> & {members?: string[], pair?: boolean}} [options] `members` has up to
   *     1,000 subjects or peer names, and `pair` creates a room for two. The settings apply only to a new group. If an existing group is
   *     not the requested channel or room for two, the call fails with GROUP_EXISTS.
   * @returns {Promise<GroupInfo & AddedMembers & {created: boolean}>}
   */
  async putGroup(name, { retentionMs, channel, pair, ...others } = {}) {
    const json = { retention: retentionOf(retentionMs), channel: channel || undefined, pair: pair || undefined, ...others };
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

  /**
   * Lists the peers that are banned from a managed group, by name.
   * @param {string} group
   * @param {import("./http.js").Page} [page] `after` is the previous page's `cursor`
   * @returns {Promise<{bans: {peer: string}[], more: boolean, cursor?: string}>}
   */
  async bans(group, page) {
    return this.#http.request("GET", `${this.#path}/groups/${checkedSegment("group", group)}/bans`, { query: page });
  }

  /**
   * Lists who reacted in a managed group, by message and peer.
   * @param {string} group
   * @param {import("./http.js").Page & {from?: number}} [page] `from` is the sequence of the first message, and `after` the previous page's `cursor`
   * @returns {Promise<{reactions: Reactor[], more: boolean, cursor?: string}>}
   */
  async reactions(group, page) {
    return this.#http.request("GET", `${this.#path}/groups/${checkedSegment("group", group)}/reactions`, { query: page });
  }

  /**
   * Appends messages with their original senders and times to a managed group that shares its history and has never had a member.
   * After IMPORT_MISMATCH or OUTCOME_UNKNOWN, continue after the `last` of `feed({group})`.
   * @param {string} group
   * @param {number} after must be the group's last sequence, which is 0 for an empty group
   * @param {ImportedMessage[]} messages up to 1,000, with up to 1 MiB of JSON
   * @returns {Promise<{last: number}>}
   */
  async importMessages(group, after, messages) {
    return this.#http.request("POST", `${this.#path}/groups/${checkedSegment("group", group)}/import`, { json: { after, messages } });
  }

  /**
   * Reads one page of the feed of changed groups. Most programs use `follow` instead.
   * @param {import("./http.js").Page & {waitMs?: number, group?: string}} [query] `after` is the previous page's `cursor`, or "now"
   * @returns {Promise<FeedPage>}
   */
  feed({ waitMs, ...query } = {}) {
    return this.#http.request("GET", `${this.#path}/changes`, waitMs ? { query: { ...query, wait: `${waitMs}ms` }, timeoutMs: waitMs + 15_000 } : { query });
  }

  /**
   * Calls the handler for everything that happens in the issuer's managed groups, one event at a time, at least once and in order within a
   * group. With an empty store, it starts with the existing groups and their stored messages. It waits out outages, and resumes after a restore.
   *
   * If the handler throws, the promise rejects, and the next call reports the event again. After a temporary `PeerLinkError`, the follower
   * repeats the handler's call instead.
   * @param {import("./follow.js").FollowStore} store
   * @param {(event: import("./follow.js").FollowEvent) => unknown} handler may return a promise
   * @param {import("./follow.js").FollowOptions} [options]
   * @returns {Promise<void>} settles when the follower has ended and saved its position
   */
  async follow(store, handler, { signal, untilCaughtUp, onRetry, ...unknown } = {}) {
    reportUnknown("follow", unknown);
    return new Follower(this.#http, `${this.#path}/changes`, store, handler, { signal, untilCaughtUp, onRetry }).run();
  }

  /** @param {string} subject */
  #user(subject) {
    return `${this.#path}/users/${checkedSegment("subject", subject)}`;
  }
}
