import { Store } from "@peerlink/ui/store.ts";
import type { HttpApi, NotificationSettings } from "peerlink";

/** The user's settings for pushes and mail. Only an app that signs its user in loads them. */
export class Notifications extends Store {
  settings: NotificationSettings | undefined;
  readonly #api;

  constructor(http: HttpApi) {
    super();
    this.#api = http.notifications;
  }

  load() {
    return this.#show(this.#api.settings());
  }

  update(changes: { mail?: boolean; hide_excerpts?: boolean }) {
    return this.#show(this.#api.update(changes));
  }

  /** The times are those of this device's zone. */
  setQuietHours(times: { start: string; end: string } | undefined) {
    const { timeZone: zone } = new Intl.DateTimeFormat().resolvedOptions();
    return this.#show(this.#api.setQuietHours(times ? { zone, start: times.start, end: times.end } : null));
  }

  /** Whether every message of the channel causes a push. */
  coversAll(channel: string) {
    return this.settings?.channels.includes(channel) ?? false;
  }

  async setCoversAll(channel: string, coversAll: boolean) {
    if (coversAll || this.coversAll(channel)) await this.#show(this.#api.setChannel(channel, coversAll));
  }

  /** Resolves to false if the address needs the code that the routers have now mailed to it. */
  async setAddress(address: string, code?: string) {
    return (await this.#show(this.#api.setAddress(address, code))).address === address.trim().toLowerCase();
  }

  removeAddress() {
    return this.#show(this.#api.setAddress(null));
  }

  subscribeDevice(subscription: PushSubscriptionJSON, appUrl: string) {
    return this.#show(this.#api.subscribe(subscription, appUrl));
  }

  unsubscribeDevice() {
    return this.#show(this.#api.unsubscribe());
  }

  /** Resolves to true if the push service has accepted a test. */
  async test() {
    return !(await this.#api.test()).error;
  }

  reportActivity(active: boolean) {
    if (this.settings?.push_key) this.#api.reportActivity(active).catch(() => {});
  }

  async #show(request: Promise<NotificationSettings>) {
    this.settings = await request;
    this.changed();
    return this.settings;
  }
}
