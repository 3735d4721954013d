import { clusterChanged, fromRouter, unavailable } from "./errors.js";
import { number } from "./messages.js";
import { backoff } from "./time.js";

/** @import { PeerLinkError } from "./errors.js" */
/** @import { Wire } from "./messages.js" */

/**
 * @typedef {object} Listener
 * @property {(attached: Wire) => void} attached
 * @property {(frame: Wire) => void} frame
 * @property {() => void} detached
 * @property {() => void} incarnationLost
 * @property {(error: PeerLinkError) => void} warning
 * @property {(error: PeerLinkError) => void} failed reconnecting cannot help
 */

const AGENT = "peerlink-js/0.3.0";

/** Keeps one incarnation attached to some router, over a succession of WebSockets. */
export class Connection {
  /**
   * The Attached frame of the current stream.
   * @type {Wire | undefined}
   */
  attached;
  /**
   * Why the last stream ended.
   * @type {PeerLinkError | undefined}
   */
  lastError;

  #setup;
  #listener;
  /** @type {WebSocket | undefined} */
  #socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** @type {string | undefined} */
  #token;
  #stopped = false;
  #urlIndex = 0;
  #failures = 0;
  #rejectedTokens = 0;
  #silentMs = 0;
  #buffered = 0;
  #incarnation = "0";
  #epoch = 0;
  #term = 0;

  /**
   * @param {{urls: string[], name: string, credentials: import("./credentials.js").Credentials, WebSocket: typeof WebSocket,
   *     limits: import("./options.js").Limits}} setup
   * @param {Listener} listener
   */
  constructor(setup, listener) {
    this.#setup = setup;
    this.#listener = listener;
  }

  open() {
    const url = `${this.#setup.urls[this.#urlIndex].replace(/^http/, "ws")}/v1/ws`;
    let socket;
    try {
      socket = this.#socket = new this.#setup.WebSocket(url);
    } catch (cause) {
      this.#listener.failed(unavailable(`cannot open ${url}`, cause));
      return;
    }
    const ifCurrent = (/** @type {(event: any) => unknown} */ action) => (/** @type {unknown} */ event) => {
      if (this.#socket === socket) action(event);
    };
    socket.onopen = ifCurrent(() => this.#greet(socket));
    socket.onmessage = ifCurrent((event) => this.#receive(event.data));
    socket.onerror = socket.onclose = ifCurrent(() => this.reconnect(unavailable(`the connection to ${url} ended`)));
    const giveUp = () => this.reconnect(unavailable(`${url} did not accept the session in time`));
    this.#timer = setTimeout(giveUp, this.#setup.limits.attachTimeoutMs);
  }

  /**
   * Does nothing between streams.
   * @param {Wire} frame
   */
  send(frame) {
    if (this.attached && !this.#stopped) this.#socket?.send(JSON.stringify(frame));
  }

  /**
   * Abandons the stream and opens another one, at the next router if there was an error.
   * @param {PeerLinkError} [error]
   */
  reconnect(error) {
    const wasAttached = this.attached !== undefined;
    this.#drop();
    if (this.#stopped) return;
    const { urls, limits } = this.#setup;
    if (error) {
      this.lastError = error;
      this.#urlIndex = (this.#urlIndex + 1) % urls.length;
    }
    const rounds = Math.floor(this.#failures++ / urls.length);
    this.#timer = setTimeout(() => this.open(), backoff(rounds, limits.reconnectMinMs, limits.reconnectMaxMs));
    if (wasAttached) this.#listener.detached();
  }

  /** Asks the router to end the stream after it has processed everything sent so far. */
  detach() {
    this.send({ detach: { forget_incarnation: true } });
    this.#stopped = true;
  }

  stop() {
    this.#stopped = true;
    this.#drop();
  }

  #drop() {
    const socket = this.#socket;
    clearTimeout(this.#timer);
    this.#socket = this.attached = undefined;
    socket?.close();
  }

  /** @param {WebSocket} socket */
  async #greet(socket) {
    let token;
    try {
      token = await this.#setup.credentials.get();
    } catch (error) {
      if (this.#socket !== socket) return;
      this.reconnect(/** @type {PeerLinkError} */ (error));
      this.#listener.warning(/** @type {PeerLinkError} */ (error));
    }
    if (this.#socket !== socket) return;
    this.#token = token;
    socket.send(JSON.stringify({ hello: { protocol_version: 1, name: this.#setup.name, agent: AGENT, relay_at_once: true } }));
    socket.send(JSON.stringify({ attach: { token, resume_incarnation: this.#incarnation } }));
  }

  /** @param {string} data */
  #receive(data) {
    let frame;
    try {
      frame = JSON.parse(data) ?? {};
    } catch (cause) {
      this.reconnect(unavailable("the router sent a frame that is not JSON", cause));
      return;
    }
    this.#silentMs = 0;
    if (frame.attached) this.#onAttached(frame.attached);
    else if (frame.error) this.#onError(fromRouter(frame.error));
    else if (frame.going_away) this.reconnect(unavailable(`the router is going away: ${frame.going_away.reason}`));
    else if (this.attached) {
      // Not on Attached: a router that accepts sessions and then ends them must not cause a busy loop.
      this.#failures = 0;
      this.#listener.frame(frame);
    }
  }

  /** @param {Wire} attached */
  #onAttached(attached) {
    const epoch = number(attached.epoch);
    if (epoch && this.#epoch && epoch !== this.#epoch) {
      this.#listener.failed(clusterChanged("the cluster was restored from a backup or recreated"));
    } else if (number(attached.term) < this.#term) {
      this.reconnect(unavailable("the router is a former leader"));
    } else {
      this.#epoch ||= epoch;
      this.#term = number(attached.term);
      this.#incarnation = attached.incarnation;
      this.#rejectedTokens = 0;
      this.attached = attached;
      this.#watch();
      this.#listener.attached(attached);
    }
  }

  /** @param {PeerLinkError} error */
  #onError(error) {
    if (error.code === "NOT_SUBSCRIBED" || error.code === "CURSOR_BEYOND_HEAD") {
      this.#listener.warning(error);
    } else if (error.code === "UNKNOWN_INCARNATION") {
      this.#incarnation = "0";
      this.reconnect();
      this.#listener.incarnationLost();
    } else if (this.#isTemporary(error)) {
      this.reconnect(error);
    } else {
      this.#listener.failed(error);
    }
  }

  /** @param {PeerLinkError} error */
  #isTemporary(error) {
    if (error.code === "BAD_TOKEN") return this.#setup.credentials.discard(this.#token) && ++this.#rejectedTokens <= 2;
    if (error.code === "SESSION_REPLACED") return !this.attached;
    return error.retryable || error.code === "INTERNAL";
  }

  // Counts intervals rather than reading a clock, so that a throttled tab or a busy event loop is not taken for a frozen router.
  #watch() {
    const { pingIntervalMs, silenceTimeoutMs } = this.#setup.limits;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      // On a slow link the ping waits behind a large upload.
      if ((this.#socket?.bufferedAmount ?? 0) < this.#buffered) this.#silentMs = 0;
      this.#buffered = this.#socket?.bufferedAmount ?? 0;
      if (this.#silentMs >= silenceTimeoutMs) {
        this.reconnect(unavailable("the router stopped responding"));
        return;
      }
      this.#silentMs += pingIntervalMs;
      this.#watch();
      this.send({ ping: {} });
    }, pingIntervalMs);
  }
}
