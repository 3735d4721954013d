import { setTimeout as sleep } from "node:timers/promises";
import { session } from "./support.js";

/** A client with timelines, whose network can be cut and whose HTTP responses are late. */
export class Device {
  online = true;
  timelines = new Map();
  #socket;

  constructor(t, user, names, { url, maxMessages, delay }) {
    Object.assign(this, { t, user, names, url, maxMessages, delay });
  }

  /** Saves the timelines and stops without waiting for anything. */
  async stop() {
    this.saved = new Map([...this.timelines].map(([name, timeline]) => [name, timeline.save()]));
    this.disconnect();
    await this.client?.close({ timeoutMs: 0 });
    this.client = undefined;
  }

  disconnect() {
    this.online = false;
    this.#socket?.onclose();
  }

  /** Restores the network, and starts from the saved state if the device was stopped. */
  async resume() {
    this.online = true;
    if (this.client) return;
    const device = this;
    this.client = await session(this.t, this.user, {
      url: this.url,
      reconnectMaxMs: 100,
      fetch: async (...request) => {
        const response = this.online && (await fetch(...request));
        await sleep(this.delay());
        if (!response || !this.online) throw new Error("offline");
        return response;
      },
      WebSocket: function (url) {
        const socket = device.online ? new WebSocket(url) : { close() {} };
        if (!device.online) queueMicrotask(() => socket.onerror());
        return (device.#socket = socket);
      },
    });
    const options = { maxMessages: this.maxMessages, refreshMs: 3_600_000 };
    for (const name of this.names) this.timelines.set(name, this.client.timeline(name, { ...options, saved: this.saved?.get(name) }));
  }
}
