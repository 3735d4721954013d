import { checkedSegment } from "./options.js";

/** @import { NotificationSettings } from "./results.js" */

/** This user's pushes and mail. Get it from `http.notifications`. A change needs a sign-in, and resolves with the new settings. */
export class Notifications {
  #http;

  /** @param {import("./http.js").HttpApi} http */
  constructor(http) {
    this.#http = http;
  }

  /** @returns {Promise<NotificationSettings>} */
  async settings() {
    return this.#http.request("GET", "/v1/me/notifications");
  }

  /**
   * @param {{mail?: boolean, hide_excerpts?: boolean}} changes
   * @returns {Promise<NotificationSettings>}
   */
  async update(changes) {
    return this.#http.request("PATCH", "/v1/me/notifications", { json: changes });
  }

  /**
   * @param {{zone: string, start: string, end: string} | null} hours with times such as "22:30"; null removes them
   * @returns {Promise<NotificationSettings>}
   */
  async setQuietHours(hours) {
    return this.#set("/v1/me/notifications/quiet-hours", hours);
  }

  /**
   * Starts or ends the pushes for every message of a channel.
   * @param {string} channel
   * @param {boolean} subscribed
   * @returns {Promise<NotificationSettings>}
   */
  async setChannel(channel, subscribed) {
    return this.#http.request(subscribed ? "PUT" : "DELETE", `/v1/me/notifications/channels/${checkedSegment("channel", channel)}`);
  }

  /**
   * Stores a browser's subscription with this sign-in. Repeat it at each start.
   * @param {{endpoint?: string, keys?: Record<string, string>}} subscription the result of `PushSubscription.toJSON()`
   * @param {string} appUrl the page that a notification opens
   * @returns {Promise<NotificationSettings>}
   */
  async subscribe({ endpoint, keys }, appUrl) {
    return this.#set("/v1/me/push", { endpoint, p256dh: keys?.p256dh, auth: keys?.auth, app_url: appUrl });
  }

  /** @returns {Promise<NotificationSettings>} */
  async unsubscribe() {
    return this.#set("/v1/me/push", null);
  }

  /**
   * Pushes a test notification to this sign-in's subscription.
   * @returns {Promise<{error: string | null}>}
   */
  async test() {
    return this.#http.request("POST", "/v1/me/push/test");
  }

  /**
   * Postpones the user's pushes while it uses this device. Repeat it every 30 seconds.
   * @param {boolean} active
   * @returns {Promise<void>}
   */
  async reportActivity(active) {
    return this.#http.request(active ? "PUT" : "DELETE", "/v1/me/activity");
  }

  /**
   * Sets the user's email address. If the result has another address, the routers have mailed a code, and the call must be repeated with it.
   * @param {string | null} address null removes it
   * @param {string} [code]
   * @returns {Promise<NotificationSettings>}
   */
  async setAddress(address, code) {
    return this.#set("/v1/me/address", address === null ? null : { address, code });
  }

  /**
   * @param {string} path
   * @param {object | null} json
   * @returns {Promise<NotificationSettings>}
   */
  #set(path, json) {
    return json === null ? this.#http.request("DELETE", path) : this.#http.request("PUT", path, { json });
  }
}
