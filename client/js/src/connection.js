import { clusterChanged, fromRouter, unavailable, webSocketBlocked } from "./errors.js";
import { LimitRefusals } from "./limit-refusals.js";
import { Liveness } from "./liveness.js";
import { number } from "./messages.js";
import { isHidden, watchPage } from "./page.js";
import { backoff } from "./time.js";

/** @import { PeerLinkError } from "./errors.js" */
/** @import { Attached, Frame, Outgoing } from "./wire.js" */

/**
 * @typedef {object} Listener
 * @property {(attached: Attached) => void} attached
 * @property {(frame: Frame) => void} frame
 * @property {() => void} progress a part of a large frame was sent or received
 * @property {() => boolean} isIdle whether all requests are settled
 * @property {() => void} detached
 * @property {() => void} needsName the connection has given up attaching without a name, and waits for another `open`
 * @property {() => void} incarnationLost
 * @property {(error: PeerLinkError) => void} warning
 * @property {(error: PeerLinkError) => void} failed reconnecting cannot help
 */

const AGENT = "peerlink-js/0.9.0";
/** In the agent, it asks the router to split long frames, because a WebSocket reports only whole messages. */
const PIECES = "pieces/1";
const [MORE, LAST] = ["+", "."];
const DETACH = { detach: { forget_incarnation: true } };
const FRAME_CHARACTERS_MAX = 64 << 20;
/** After this many rounds over all URLs without an open WebSocket, the client checks whether HTTP works. */
const ROUNDS_BEFORE_DIAGNOSIS = 3;
const PROBE_INTERVAL_MS = 30_000;

/** Keeps one incarnation attached to some router, over a succession of WebSockets. */
export class Connection {
  /**
   * The Attached frame of the current stream.
   * @type {Attached | undefined}
   */
  attached;
  /**
   * Why the last stream ended.
   * @type {PeerLinkError | undefined}
   */
  lastError;
  /** The refusals since the last attach. */
  refusals = new LimitRefusals();

  #setup;
  #listener;
  /** @type {WebSocket | undefined} */
  #socket;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** Whether the timer waits for longer than one ping interval. */
  #resting = false;
  /** @type {string | undefined} unknown until a router has reported it */
  #name;
  /** @type {string | undefined} */
  #token;
  #stopped = false;
  #ended = new AbortController();
  #urlIndex = 0;
  #failures = 0;
  #liveness;
  #idlePingMs = 0;
  #pieces = "";
  /** Whether the last frame was a heartbeat, which the router sends during a slow upload. */
  #uploading = false;
  #greetedAt = 0;
  /** @type {(() => void) | undefined} present while the connection tries to stay attached */
  #unwatchPage;
  /** Consecutive WebSockets that failed to open, and what is known about the cause. */
  #unopened = { count: 0, httpWorks: false, probeAt: 0, reported: false };
  #incarnation = "0";
  #epoch = 0;
  #term = 0;

  /**
   * @param {{urls: string[], credentials: import("./credentials.js").Credentials, WebSocket: typeof WebSocket,
   *     limits: import("./options.js").Limits, http: import("./http.js").HttpApi}} setup
   * @param {Listener} listener
   */
  constructor(setup, listener) {
    this.#setup = setup;
    this.#listener = listener;
    this.#liveness = new Liveness(setup.limits);
  }

  /** @param {string} [name] the peer; without it, the first Attached frame supplies the name */
  open(name = this.#name) {
    this.#name = name;
    clearTimeout(this.#timer);
    this.#unwatchPage ??= watchPage({ woke: () => this.#onWoke(), froze: () => this.#onFroze() });
    const url = `${this.#setup.urls[this.#urlIndex].replace(/^http/, "ws")}/v1/ws`;
    let socket;
    try {
      socket = this.#socket = new this.#setup.WebSocket(url);
    } catch (cause) {
      if (name === undefined) this.#askForName();
      else this.#listener.failed(unavailable(`cannot open ${url}`, cause));
      return;
    }
    const ifCurrent = (/** @type {(event: any) => unknown} */ action) => (/** @type {unknown} */ event) => {
      if (this.#socket === socket) action(event);
    };
    const ended = unavailable(`the connection to ${url} ended`);
    socket.onerror = socket.onclose = ifCurrent(() => this.#onUnopened(ended));
    socket.onopen = ifCurrent(() => {
      this.#unopened = { count: 0, httpWorks: false, probeAt: 0, reported: false };
      socket.onerror = socket.onclose = ifCurrent(() => this.#onLost(ended));
      void this.#greet(socket);
    });
    socket.onmessage = ifCurrent((event) => this.#receivePiece(String(event.data)));
    const giveUp = () => this.#onLost(unavailable(`${url} did not accept the session in time`));
    this.#timer = setTimeout(giveUp, this.#setup.limits.attachTimeoutMs);
  }

  /**
   * Does nothing between streams.
   * @param {Outgoing} frame
   */
  send(frame) {
    if (!this.attached || this.#stopped) return;
    this.#socket?.send(JSON.stringify(frame));
    if (this.#resting && frame.requests) this.#watch();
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
    if (!wasAttached) return;
    // This WebSocket has worked, so a short outage is more likely a restart than a proxy's fault.
    this.#unopened.probeAt = Date.now() + PROBE_INTERVAL_MS;
    this.#listener.detached();
  }

  /** Asks the router to end the stream after it has processed everything sent so far. */
  detach() {
    this.send(DETACH);
    this.#stopped = true;
  }

  stop() {
    this.#stopped = true;
    this.#ended.abort();
    this.#giveUp();
  }

  /** Only the next `open` connects again. */
  #giveUp() {
    this.#unwatchPage?.();
    this.#unwatchPage = undefined;
    this.#drop();
  }

  #drop() {
    const socket = this.#socket;
    clearTimeout(this.#timer);
    this.#socket = this.attached = undefined;
    this.#pieces = "";
    socket?.close();
  }

  #askForName() {
    this.#giveUp();
    this.#listener.needsName();
  }

  /**
   * Handles a stream that ended without a router's explanation. Once that has happened at every URL, a login needs HTTP to find the cause.
   * @param {PeerLinkError} error
   */
  #onLost(error) {
    this.reconnect(error);
    if (this.#name === undefined && this.#failures >= this.#setup.urls.length) this.#askForName();
  }

  /**
   * A WebSocket does not reveal why its handshake failed. If HTTP works between two failures, the likely cause is a proxy.
   * @param {PeerLinkError} error
   */
  #onUnopened(error) {
    const { urls, http, limits } = this.#setup;
    const unopened = this.#unopened;
    const cause = unopened.httpWorks ? webSocketBlocked() : error;
    this.#onLost(cause);
    if (++unopened.count % urls.length !== 0 || unopened.count < ROUNDS_BEFORE_DIAGNOSIS * urls.length) return;
    if (unopened.httpWorks && !unopened.reported) {
      unopened.reported = true;
      this.#listener.warning(cause);
    }
    // A router that is starting has enough to do.
    if (!unopened.httpWorks && Date.now() < unopened.probeAt) return;
    unopened.probeAt = Date.now() + PROBE_INTERVAL_MS;
    http.request("GET", "/v1/info", { timeoutMs: limits.attachTimeoutMs, signal: this.#ended.signal }).then(
      () => (unopened.httpWorks = true),
      () => (unopened.httpWorks = false),
    );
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
    this.#greetedAt = Date.now();
    socket.send(JSON.stringify({ hello: { protocol_version: 1, name: this.#name, agent: `${AGENT} ${PIECES}`, relay_at_once: true } }));
    socket.send(JSON.stringify({ attach: { token, resume_incarnation: this.#incarnation } }));
  }

  /** @param {string} data */
  #receivePiece(data) {
    if (data[0] !== MORE) {
      const whole = data[0] === LAST ? this.#pieces + data.slice(1) : data;
      this.#pieces = "";
      this.#receive(whole);
    } else if (this.#pieces.length > FRAME_CHARACTERS_MAX) {
      this.reconnect(unavailable("the router sent a frame that is too large"));
    } else {
      this.#pieces += data.slice(1);
      this.#liveness.heard(true);
      this.#listener.progress();
    }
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
    this.#liveness.heard(!frame.pong);
    this.#uploading = frame.outcomes !== undefined && !frame.outcomes.runs;
    const pacing = frame.attached ?? frame.pong;
    if (pacing) this.#idlePingMs = pacing.idle_ping_ms ?? 0;
    if (frame.attached) this.#onAttached(frame.attached);
    else if (frame.error) this.#onError(fromRouter(frame.error));
    else if (frame.going_away) this.reconnect(unavailable(`the router is going away: ${frame.going_away.reason}`));
    else if (this.attached) {
      // Not on Attached: a router that accepts sessions and then ends them must not cause a busy loop.
      this.#failures = 0;
      this.#listener.frame(frame);
    }
  }

  /** @param {Attached} attached */
  #onAttached(attached) {
    const epoch = number(attached.epoch);
    this.#name ??= attached.name;
    if (epoch && this.#epoch && epoch !== this.#epoch) {
      this.#listener.failed(clusterChanged("the cluster was restored from a backup or recreated"));
    } else if (number(attached.term) < this.#term) {
      this.reconnect(unavailable("the router is a former leader"));
    } else {
      this.#epoch ||= epoch;
      this.#term = number(attached.term);
      this.#incarnation = attached.incarnation;
      this.#setup.credentials.accepted(this.#token);
      this.attached = attached;
      this.refusals = new LimitRefusals();
      this.#liveness.attached(Date.now() - this.#greetedAt);
      this.#watch();
      this.#listener.attached(attached);
    }
  }

  /** @param {PeerLinkError} error */
  #onError(error) {
    if (this.#name === undefined && !this.#isTemporary(error)) {
      // The HTTP request that follows renews the token, or explains the refusal.
      this.#askForName();
    } else if (error.code === "NOT_SUBSCRIBED" || error.code === "CURSOR_BEYOND_HEAD") {
      this.#listener.warning(error);
    } else if (error.code === "UNKNOWN_INCARNATION") {
      this.#incarnation = "0";
      this.reconnect();
      this.#listener.incarnationLost();
    } else if (error.code === "BAD_TOKEN" && this.#setup.credentials.renewable) {
      // A token that expires during a session is routine.
      const routine = this.attached !== undefined;
      this.#setup.credentials.rejected(this.#token);
      error.retryable = true;
      this.reconnect(error);
      if (!routine) this.#listener.warning(error);
    } else if (this.#isTemporary(error)) {
      this.reconnect(error);
      if (this.refusals.record(error)) this.#listener.warning(error);
    } else {
      this.#listener.failed(error);
    }
  }

  /** @param {PeerLinkError} error */
  #isTemporary(error) {
    if (error.code === "SESSION_REPLACED") return !this.attached;
    return error.retryable || error.code === "INTERNAL";
  }

  #watch() {
    clearTimeout(this.#timer);
    const restMs = this.#liveness.restMs(this.#currentIdlePingMs);
    this.#resting = restMs > 0;
    const delayMs = restMs + this.#setup.limits.pingIntervalMs;
    // Unlike `performance.now()`, this clock also runs while the device sleeps.
    const dueAt = Date.now() + delayMs;
    this.#timer = setTimeout(() => this.#tick(restMs, Math.max(0, Date.now() - dueAt)), delayMs);
  }

  get #currentIdlePingMs() {
    return this.#listener.isIdle() ? this.#idlePingMs : 0;
  }

  /**
   * @param {number} restMs
   * @param {number} lateMs
   */
  #tick(restMs, lateMs) {
    const liveness = this.#liveness;
    if (restMs > 0) liveness.rested(restMs);
    const throttled = isHidden();
    const action = liveness.tick(this.#socket?.bufferedAmount ?? 0, this.#currentIdlePingMs, { lateMs, throttled });
    if (action === "dead") {
      liveness.fellSilent(this.#pieces !== "" || this.#uploading);
      this.reconnect(unavailable("the router stopped responding"));
    } else if (!throttled && lateMs >= this.#setup.limits.silenceTimeoutMs) {
      this.#check();
    } else {
      this.#watch();
      if (action === "ping") this.send({ ping: {} });
    }
  }

  #check() {
    this.#liveness.check();
    this.#watch();
    this.send({ ping: {} });
  }

  #onWoke() {
    if (this.#stopped) return;
    if (this.attached) this.#check();
    else if (!this.#socket) this.open();
  }

  /** The browser would answer the router's pings for a frozen page, whose peer would then stay online without receiving anything. */
  #onFroze() {
    const wasAttached = this.attached !== undefined;
    this.#drop();
    if (wasAttached) this.#listener.detached();
  }
}
