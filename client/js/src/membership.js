import { PeerLinkError } from "./errors.js";
import { checkedSegment } from "./options.js";

/**
 * @param {() => Promise<unknown>} create
 * @param {() => Promise<unknown>} join
 */
export async function createOrJoin(create, join) {
  try {
    await create();
  } catch (error) {
    if (!(error instanceof PeerLinkError && error.code === "GROUP_EXISTS")) throw error;
    await join().catch((refusal) => {
      if (refusal.code !== "ALREADY_A_MEMBER") throw refusal;
    });
  }
}

/** The operations of the owners and admins of a group or a queue. Get it from `http.manage(name)`. */
export class ManagedGroup {
  #http;
  #path;

  /**
   * @param {import("./http.js").HttpApi} http
   * @param {string} name
   */
  constructor(http, name) {
    this.#http = http;
    this.#path = `/v1/groups/${checkedSegment("name", name)}`;
  }

  /**
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async invite(peer) {
    return this.#http.request("PUT", this.#entry("invitations", peer));
  }

  /**
   * @param {string} peer
   * @param {import("./results.js").Role} role
   * @returns {Promise<void>}
   */
  async setRole(peer, role) {
    return this.#http.request("PUT", this.#entry("members", peer), { json: { role } });
  }

  /**
   * Makes a member an owner in place of this peer.
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async handOver(peer) {
    return this.#http.request("PUT", this.#entry("members", peer), { json: { role: "owner", hand_over: true } });
  }

  /**
   * Removes a member, or withdraws an invitation.
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async remove(peer) {
    return this.#http.request("DELETE", this.#entry("members", peer));
  }

  /**
   * Removes a peer, and keeps it from joining.
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async ban(peer) {
    return this.#http.request("PUT", this.#entry("bans", peer));
  }

  /**
   * @param {string} peer
   * @returns {Promise<void>}
   */
  async unban(peer) {
    return this.#http.request("DELETE", this.#entry("bans", peer));
  }

  /**
   * Deletes the group or the queue. Its name stays taken.
   * @returns {Promise<void>}
   */
  async delete() {
    return this.#http.request("DELETE", this.#path);
  }

  /**
   * @param {string} list
   * @param {string} peer
   */
  #entry(list, peer) {
    return `${this.#path}/${list}/${checkedSegment("peer", peer)}`;
  }
}
