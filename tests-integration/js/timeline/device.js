import { setTimeout as sleep } from "node:timers/promises";
import { session } from "./support.js";

export const REQUEST_TIMEOUT_MS = 1_000;

/** A client with timelines and a conversation list, whose network can be cut and whose HTTP responses are late. */
export class Device {
  online = true;
  timelines = new Map();
  /** The sockets and requests of the running client. A stopped client never gets its network back. */
  #run;

  /** With `relays`, the timelines post their texts over HTTP, as they would to an application. */
  constructor(t, user, names, { url, maxMessages, delay, relays }) {
    Object.assign(this, { t, user, names, url, maxMessages, delay, relays });
  }

  /** Saves the timelines and stops. The requests that have already left still reach the routers. */
  async stop() {
    this.saved = new Map([...this.timelines].map(([name, timeline]) => [name, timeline.save()]));
    this.#run.stopped = true;
    this.disconnect();
    await this.client?.close({ timeoutMs: 0 });
    await Promise.allSettled(this.#run.requests);
    this.client = undefined;
  }

  disconnect() {
    this.online = false;
    this.#run.socket?.onclose();
  }

  /** Restores the network, and starts from the saved state if the device was stopped. */
  async resume() {
    this.online = true;
    if (this.client) return;
    const run = (this.#run = { requests: [] });
    const isOnline = () => this.online && !run.stopped;
    // It drops the signal, because an aborted edit that is still on its way can overtake its successor.
    const slowFetch = async (url, request) => {
      if (isOnline()) run.requests.push(fetch(url, { ...request, signal: undefined }));
      const response = isOnline() && (await run.requests.at(-1));
      await sleep(this.delay());
      if (!response || !isOnline()) throw new TypeError("offline");
      return response;
    };
    this.client = await session(this.t, this.user, {
      url: this.url,
      reconnectMaxMs: 100,
      requestTimeoutMs: this.relays ? undefined : REQUEST_TIMEOUT_MS,
      fetch: slowFetch,
      WebSocket: function (url) {
        const socket = isOnline() ? new WebSocket(url) : { close() {} };
        if (!isOnline()) queueMicrotask(() => socket.onerror());
        return (run.socket = socket);
      },
    });
    const options = { maxMessages: this.maxMessages, refreshMs: 3_600_000, ...(this.relays && this.#relay(slowFetch)) };
    for (const name of this.names) this.timelines.set(name, this.client.timeline(name, { ...options, saved: this.saved?.get(name) }));
    this.list = this.client.conversationList({ pageSize: 2, refreshMs: 3_600_000 });
  }

  #relay(slowFetch) {
    const request = (method, path, body, headers) =>
      slowFetch(`${this.url}/v1/conversations/${path}`, { method, body, headers: { Authorization: `Bearer ${this.user.token}`, ...headers } });
    return {
      send: ({ to, text, headers, idempotencyKey }) =>
        request("POST", `${to}/messages`, text, { "Idempotency-Key": idempotencyKey, "PeerLink-Header-origin": headers.origin }),
      edit: ({ id, text }) => request("PATCH", id.replace("/", "/messages/"), text),
    };
  }
}
