import { setTimeout as sleep } from "node:timers/promises";
import { session } from "./support.js";

export const REQUEST_TIMEOUT_MS = 1_000;

/** A client with timelines and a conversation list, whose network can be cut and whose HTTP responses are late. */
export class Device {
  online = true;
  timelines = new Map();
  faults = [];
  #origins = new Map();
  /** The sockets and requests of the running client. A stopped client never gets its network back. */
  #run;

  /** With `relays`, the timelines post their texts to an application that trims them. `limited` says when a write meets a rate limit. */
  constructor(t, user, names, { url, maxMessages, delay, relays, limited }) {
    Object.assign(this, { t, user, names, url, maxMessages, delay, relays, limited });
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
    // It drops the signal, because an aborted reaction that is still on its way can overtake its successor.
    const slowFetch = async (url, request) => {
      if (request.method !== "GET" && this.limited()) return new Response(null, { status: 429, headers: { "Retry-After": "0.1" } });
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
    for (const timeline of this.timelines.values()) timeline.subscribe((items) => this.#checkIdentities(items));
    this.list = this.client.conversationList({ pageSize: 2, refreshMs: 3_600_000 });
  }

  /** Each send has its own header "origin", which shows whether the timeline has doubled it or taken another message for it. */
  #checkIdentities(items) {
    const marked = items.filter(({ headers }) => headers.origin);
    if (new Set(marked.map(({ headers }) => headers.origin)).size < marked.length) this.faults.push(`doubled: ${marked.map(({ headers }) => headers.origin)}`);
    for (const { key, pending, headers } of marked) {
      if (pending) this.#origins.set(key, headers.origin);
      else if ((this.#origins.get(key) ?? headers.origin) !== headers.origin) this.faults.push(`${headers.origin} replaced ${this.#origins.get(key)}`);
    }
  }

  #relay(slowFetch) {
    const request = (method, path, body, headers) =>
      slowFetch(`${this.url}/v1/conversations/${path}`, { method, body, headers: { Authorization: `Bearer ${this.user.token}`, ...headers } });
    return {
      send: ({ to, text, headers, idempotencyKey }) =>
        request("POST", `${to}/messages`, text.trim(), { "Idempotency-Key": idempotencyKey, "PeerLink-Header-origin": headers.origin }),
      edit: ({ id, text, version }) => request("PATCH", `${id.replace("/", "/messages/")}?version=${version}`, text),
    };
  }
}
