import { Cancellations } from "./cancellations.js";
import { ChannelWatch } from "./channel-watch.js";
import { Connection } from "./connection.js";
import { ConversationList } from "./conversation-list.js";
import { Credentials } from "./credentials.js";
import { clusterChanged, PeerLinkError, unavailable } from "./errors.js";
import { requireHandler } from "./handlers.js";
import { HttpApi } from "./http.js";
import { LiveEvents } from "./live/events.js";
import { number, parseId, sendRequest } from "./messages.js";
import { limitsOf, reportUnknownOptions, urlsOf, webSocketOf } from "./options.js";
import { Outbox } from "./outbox.js";
import { Queue } from "./queue.js";
import { ReadMarks } from "./read-marks.js";
import { Replies } from "./replies.js";
import { Requests } from "./requests.js";
import { scheduleRequest } from "./schedules.js";
import { CHANNELS_MAX, Signals } from "./signals.js";
import { Stream } from "./stream.js";
import { Subscription } from "./subscription.js";
import { backoff, sleep, until } from "./time.js";
import { ThreadList } from "./thread-list.js";
import { Timeline } from "./timeline/timeline.js";
import { Tracker } from "./tracker.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Message, Receipt, SendOptions, Sent } from "./messages.js" */
/** @import { Attached, Frame } from "./wire.js" */
/** @import { Notice } from "./notices.js" */
/** @import { Options, State } from "./options.js" */
/** @import { Scheduled, ScheduleOptions } from "./schedules.js" */
/** @import { Handler, SubscribeOptions } from "./subscription.js" */

const SHORT_OUTAGE_MS = 60_000;

/**
 * Attaches to a cluster as the peer that the token belongs to.
 * @param {Options} options
 */
export function connect(options) {
  return PeerLinkClient.connect(options);
}

/** A session of one peer that survives reconnects and failovers. Create it with `connect`. */
export class PeerLinkClient {
  /**
   * @readonly
   * @type {string}
   */
  name = "";

  #options;
  #credentials;
  #connection;
  /** @type {Outbox} */
  #outbox;
  #tracker;
  #requests;
  #signals;
  #readMarks;
  #mayReceive = false;
  #cancellations = new Cancellations();
  #live = new LiveEvents(
    (bytes) => this.#signals.limitBodies(bytes),
    () => this.#signals.getsUpdates,
  );
  #replies = new Replies({ isClosed: () => this.#failure !== undefined, report: (error) => this.#report(error) });
  /** @type {Set<import("./worker.js").Worker>} */
  #workers = new Set();
  /** @type {Subscription | undefined} */
  #subscription;
  #connectedUntil = 0;
  /** @type {Set<(message: Message) => unknown>} */
  #messageListeners = new Set();
  /** @type {Set<(receipt: Receipt) => void>} */
  #receiptListeners = new Set();
  /** @type {Set<(notice: Notice) => void>} */
  #noticeListeners = new Set();
  /** @type {State | undefined} */
  #state;
  /** @type {PeerLinkError | undefined} */
  #failure;
  /** @type {Promise<void> | undefined} */
  #closing;
  /** @type {((needsName: boolean) => void) | undefined} ends the wait of `#attach` */
  #onAttachEnded;

  /** @param {Options} options */
  static async connect(options) {
    if (!options.token) throw new TypeError("token must be a string or a function that returns one");
    reportUnknownOptions("connect", options);
    webSocketOf(options);
    const limits = limitsOf(options);
    const deadline = performance.now() + limits.connectTimeoutMs;
    const credentials = new Credentials(options.token, limits);
    const client = new PeerLinkClient(options, credentials, new HttpApi(options, credentials));
    const token = await credentials.get().catch(() => undefined);
    const needsName = !token || (await client.#attach(deadline));
    if (needsName) {
      // This request reports the name, renews a token, and explains a refusal or a proxy's response.
      client.#adopt(await identify(client.http, limits, deadline));
      await client.#attach(deadline, client.name);
    }
    if (client.#failure) throw client.#failure;
    // Only now, so that the caller can add its listeners before the first message arrives.
    if (options.autoConfirm) client.#subscribe((message) => client.#messageListeners.forEach((listener) => client.#notify(listener, message)), {});
    return client;
  }

  /**
   * @private
   * @param {Options} options
   * @param {Credentials} credentials
   * @param {HttpApi} http
   */
  constructor(options, credentials, http) {
    const limits = limitsOf(options);
    /** @readonly */
    this.http = http;
    this.#options = options;
    this.#credentials = credentials;
    this.#connection = new Connection(
      { urls: urlsOf(options), credentials, limits, http, WebSocket: webSocketOf(options) },
      {
        attached: (attached) => this.#onAttached(attached),
        frame: (frame) => this.#onFrame(frame),
        progress: () => this.#outbox.progressed(),
        isIdle: () => this.#outbox.size === 0,
        detached: () => this.#setState("reconnecting"),
        needsName: () => this.#onAttachEnded?.(true),
        incarnationLost: () => this.#outbox.forgetIncarnation("the routers no longer know this session"),
        warning: (error) => this.#report(error),
        failed: (error) => this.#fail(error),
      },
    );
    this.#outbox = new Outbox(this.#connection, limits);
    this.#tracker = new Tracker(http, () => this.#subscription?.stopped === false);
    this.#requests = new Requests({ http, send: this.#sendToRecipients.bind(this), report: this.#report.bind(this) });
    this.#signals = new Signals(this.#connection, this.#notify.bind(this));
    this.#readMarks = new ReadMarks({
      submit: (request) => this.#submit({ request }),
      subscription: () => this.#subscription,
      live: this.#live,
      report: (error) => this.#report(error),
    });
  }

  get state() {
    return /** @type {State} */ (this.#state);
  }

  /**
   * Sends a message to a peer, a group or a queue, and resolves once it is SENT. Messages keep the order of the calls.
   * @param {string} to
   * @param {string | Uint8Array} content
   * @param {SendOptions} [options]
   * @returns {Promise<Sent>}
   */
  send(to, content, options = {}) {
    return this.#send(to, content, options);
  }

  /**
   * Sends one message whose text grows chunk by chunk, and resolves once its last edit is stored. It waits out rate limits and outages.
   * If the signal aborts, the chunks throw or the text outgrows the body limit, the message ends as aborted, and the promise rejects with
   * the cause. With the same `idempotencyKey` and the same first chunk, a repeat rewrites the same message, and the earlier attempt
   * stops with STREAM_SUPERSEDED.
   * @param {string} to a peer or a group
   * @param {import("./stream.js").Chunks} chunks
   * @param {import("./stream.js").StreamOptions} [options]
   * @returns {Promise<Sent>}
   */
  async stream(to, chunks, options = {}) {
    const bodyBytesMax = () => this.#connection.attached?.body_bytes_max;
    return new Stream({ send: this.send.bind(this, to), http: this.http, bodyBytesMax, failure: () => this.#failure }, options).run(chunks);
  }

  /**
   * Has the routers send a message later, and resolves once the schedule is as durable as a SENT message. A notice reports the result.
   * @param {string} to
   * @param {string | Uint8Array} content
   * @param {ScheduleOptions} options
   * @returns {Promise<Scheduled>}
   */
  async schedule(to, content, options) {
    return /** @type {Promise<Scheduled>} */ (this.#submit(scheduleRequest(to, content, { ...options })));
  }

  /**
   * Cancels a message, a request or a job for the recipients that have not confirmed it, and resolves with every recipient's state.
   * @param {string} id
   */
  cancel(id) {
    return this.http.cancel(id);
  }

  /**
   * Like `cancel`, and also removes the message's body and headers and notifies the participants.
   * @param {string} id
   */
  retract(id) {
    return this.http.retract(id);
  }

  /**
   * Sends a request, and resolves with its first reply. It rejects with TIMEOUT, FAILED or CANCELLED.
   * `error.outcome` has the request's state. A channel refuses a request with NO_RECIPIENTS.
   * @param {string} to
   * @param {string | Uint8Array} content
   * @param {import("./requests.js").RequestOptions} [options]
   */
  request(to, content, options = {}) {
    return this.#requests.request(to, content, options);
  }

  /**
   * Answers a message or a job with a direct message to its sender. By default the reply produces no receipts. While the message's
   * handler runs, the call waits out temporary refusals.
   * @param {{id: string, sender: string}} message
   * @param {string | Uint8Array} content
   * @param {SendOptions} [options]
   */
  reply(message, content, options = {}) {
    const reply = { receipts: false, ...options, inReplyTo: message.id };
    return this.#replies.send(message, (isWanted) => this.#send(message.sender, content, reply, isWanted));
  }

  /** @param {string} name */
  queue(name) {
    const cancellations = this.#cancellations;
    const register = (/** @type {import("./worker.js").Worker} */ worker) => {
      this.#requireOpen();
      this.#workers.add(worker);
      // A router ends a session that watches without the scope.
      if (this.#mayReceive) this.#signals.watchCancelledJobs((id) => cancellations.record(id));
      return () => void this.#workers.delete(worker);
    };
    return new Queue({ http: this.http, cancellations, reply: this.reply.bind(this), replies: this.#replies, report: this.#report.bind(this), register }, name);
  }

  /**
   * Opens a conversation as a list that keeps itself current. Other peers' messages and receipts arrive at once only with a subscription.
   * @param {string} name a peer or a group
   * @param {import("./timeline/timeline.js").TimelineOptions} [options]
   */
  timeline(name, options = {}) {
    return this.#start(new Timeline(this.#listHost(), name, options), Boolean(options.typing));
  }

  /**
   * Opens this peer's conversations as a list that keeps itself current. Other peers' messages arrive at once only with a subscription.
   * @param {import("./conversation-list.js").ConversationListOptions} [options]
   */
  conversationList(options = {}) {
    return this.#start(new ConversationList(this.#listHost(), options), false);
  }

  /**
   * Opens the threads that this peer follows as a list that keeps itself current.
   * @param {import("./thread-list.js").ThreadListOptions} [options]
   */
  threadList(options = {}) {
    const list = this.#start(new ThreadList({ ...this.#listHost(), watchThreads: () => this.#signals.watchThreads() }, options), false);
    // An older router must first show, by answering a read, that it knows threads.
    if (this.#signals.getsUpdates) this.#signals.watchThreads();
    return list;
  }

  /**
   * Selects the signals that this client receives, replacing the previous selection. It needs no subscription.
   * @param {import("./signals.js").Watch} watch
   */
  watch(watch) {
    this.#requireOpen();
    this.#signals.select(watch);
  }

  /**
   * Calls the listener for each message of a channel, including this peer's own: once, in order and one at a time. It needs no
   * subscription. It resolves once the starting point is fixed, and rejects with NOT_A_MEMBER unless this peer is a member of the channel.
   * @param {string} name
   * @param {(message: import("./channel-watch.js").ChannelMessage) => unknown} listener may return a promise
   * @param {import("./channel-watch.js").ChannelWatchOptions} [options]
   * @returns {Promise<ChannelWatch>}
   */
  async watchChannel(name, listener, options = {}) {
    this.#requireOpen();
    const select = (/** @type {string} */ channel) => {
      this.#requireOpen();
      const undo = this.#signals.watchChannel(channel);
      if (!undo) throw new RangeError(`a client can watch at most ${CHANNELS_MAX} channels`);
      return undo;
    };
    const host = { http: this.http, live: this.#live, select, notify: this.#notify.bind(this), report: this.#report.bind(this) };
    return ChannelWatch.open(host, name, listener, options);
  }

  /**
   * Calls the handler for one message at a time. A message is confirmed after the handler resolves, and retried if the handler throws.
   * @param {Handler} handler
   * @param {SubscribeOptions} [options]
   */
  subscribe(handler, options = {}) {
    requireHandler(handler);
    this.#subscribe(handler, options);
  }

  /**
   * Receives only receipts, and leaves the messages for other clients of this peer.
   * @param {SubscribeOptions} [options]
   */
  subscribeToReceipts(options = {}) {
    this.#subscribe(undefined, options);
  }

  /**
   * Adds a listener for the messages of a client with `autoConfirm`. The client confirms a message even if a listener fails.
   * @param {(message: Omit<Message, "attempt" | "reject">) => unknown} listener
   * @returns {() => void} removes the listener
   */
  onMessage(listener) {
    requireHandler(listener);
    if (!this.#options.autoConfirm) throw new TypeError("onMessage needs the option autoConfirm; without it, use subscribe");
    this.#messageListeners.add(listener);
    return () => void this.#messageListeners.delete(listener);
  }

  /**
   * Adds a listener for the receipts that the subscription receives.
   * @param {(receipt: Receipt) => void} listener
   * @returns {() => void} removes the listener
   */
  onReceipt(listener) {
    requireHandler(listener);
    this.#receiptListeners.add(listener);
    return () => void this.#receiptListeners.delete(listener);
  }

  /**
   * Adds a listener for the notices that the subscription receives: retractions, and the results of this peer's schedules.
   * @param {(notice: Notice) => void} listener
   * @returns {() => void} removes the listener
   */
  onNotice(listener) {
    requireHandler(listener);
    this.#noticeListeners.add(listener);
    return () => void this.#noticeListeners.delete(listener);
  }

  /**
   * Waits for a message that this peer sent. The promises resolve with the recipient or the job's worker, and reject with the code LEFT,
   * EXPIRED, FAILED or CANCELLED. Only a group message needs `peer`. For a channel's message, they reject with
   * NO_RECIPIENTS.
   * @param {string} id
   * @returns {Record<"delivered" | "read", (peer?: string, options?: {timeoutMs?: number}) => Promise<string>>}
   */
  track(id) {
    return {
      delivered: (peer, options) => this.#tracker.wait(id, peer, "DELIVERED", options),
      read: (peer, options) => this.#tracker.wait(id, peer, "READ", options),
    };
  }

  /**
   * Marks a conversation as read up to a message that has reached this client. It resolves once the confirmed messages are marked.
   * In a channel, it can name any message.
   * @param {string} id
   */
  async markRead(id) {
    const { conversation, sequence } = parseId(id);
    await this.#readMarks.mark(conversation, sequence);
  }

  /**
   * Waits for the running handler calls and for unsettled requests, sends the last confirmation and ends the session. Do not await it
   * inside the handler.
   * @param {{timeoutMs?: number}} [options]
   */
  close({ timeoutMs = 10_000, ...unknown } = {}) {
    reportUnknown("close", unknown);
    return (this.#closing ??= this.#drain(performance.now() + timeoutMs));
  }

  /**
   * Opens the connection, and waits until it is attached or needs a name, or the client has ended. The deadline ends the client.
   * @param {number} deadline
   * @param {string} [name]
   * @returns {Promise<boolean>} whether the connection needs a name
   */
  #attach(deadline, name) {
    const connection = this.#connection;
    const giveUp = () => this.#end(connection.refusals.latest ?? connection.lastError ?? unavailable("no router accepted the session in time"));
    return new Promise((resolve) => {
      const timer = setTimeout(giveUp, Math.max(0, deadline - performance.now()));
      this.#onAttachEnded = (needsName) => {
        clearTimeout(timer);
        this.#onAttachEnded = undefined;
        resolve(needsName);
      };
      connection.open(name);
    });
  }

  /** @param {{name?: string, scopes?: string[]}} self */
  #adopt({ name = "", scopes = [] }) {
    // The property is read-only for applications.
    Object.assign(this, { name });
    this.#mayReceive = scopes.includes("receive");
    this.#credentials.bindTo(name);
  }

  /** @param {number} deadline */
  async #drain(deadline) {
    const connection = this.#connection;
    const subscription = this.#subscription;
    subscription?.stop();
    if (this.#workers.size > 0) await this.#closeWorkers(deadline - performance.now());
    const isDrained = () => {
      subscription?.flush();
      return !subscription?.running && this.#outbox.size === 0 && (connection.attached !== undefined || !subscription?.needsStream);
    };
    await until(() => this.#failure !== undefined || isDrained(), deadline);
    connection.detach();
    await until(() => !connection.attached, deadline);
    this.#end(new PeerLinkError("CLOSED", "the client is closed", { hint: "connect again with a new client" }));
  }

  /** @param {number} timeoutMs */
  #closeWorkers(timeoutMs) {
    return Promise.all([...this.#workers].map((worker) => worker.close({ timeoutMs })));
  }

  #requireOpen() {
    if (this.#failure) throw this.#failure;
    if (this.#closing) throw new PeerLinkError("CLOSED", "the client is closing", { hint: "connect again with a new client" });
  }

  /** @returns {import("./timeline/timeline.js").Host} */
  #listHost() {
    this.#requireOpen();
    return {
      self: this.name,
      http: this.http,
      live: this.#live,
      readMarks: this.#readMarks,
      sendBatch: this.#sendBatch.bind(this),
      watchChannel: (name) => this.#signals.watchChannel(name),
      getsUpdates: () => this.#signals.getsUpdates,
      isFullySignalled: () => this.#isFullySignalled(),
      requireOpen: this.#requireOpen.bind(this),
      timeoutMs: limitsOf(this.#options).requestTimeoutMs,
      stalled: (error) => {
        if (this.#state === "connected") this.#report(error);
      },
      report: this.#report.bind(this),
      notify: this.#notify.bind(this),
    };
  }

  /** Returns true if events report every change. In a short outage they still do, because the lists catch up after it. */
  #isFullySignalled() {
    const isShortOutage = this.#state === "reconnecting" && Date.now() - this.#connectedUntil < SHORT_OUTAGE_MS;
    return (this.#signals.getsUpdates || isShortOutage) && this.#subscription?.stopped === false;
  }

  /**
   * @template {Timeline | ConversationList | ThreadList} L
   * @param {L} list
   * @param {boolean} typing
   */
  #start(list, typing) {
    // The router acknowledges a new selection, which starts the first read. An earlier read could miss a change.
    if (!(this.#mayReceive && this.#signals.watchForLists(typing))) void list.refresh();
    return list;
  }

  /**
   * @param {string} to
   * @param {string | Uint8Array} content
   * @param {SendOptions} options
   * @param {() => boolean} [isWanted]
   */
  async #send(to, content, options, isWanted) {
    return this.#submitSend({ ...sendRequest(to, content, options), isWanted });
  }

  /**
   * Sends a message that a channel must refuse.
   * @type {import("./requests.js").Host["send"]}
   */
  async #sendToRecipients(to, content, options) {
    const item = sendRequest(to, content, options);
    return this.#submitSend({ ...item, request: { send: { ...item.request.send, needs_recipients: true } } });
  }

  /** @param {import("./outbox.js").Item} item */
  async #submitSend(item) {
    const sent = /** @type {Sent} */ (await this.#submit(item));
    this.#live.sent(sent.conversation);
    return sent;
  }

  /** @type {import("./timeline/timeline.js").Host["sendBatch"]} */
  #sendBatch(sends) {
    if (this.#failure) return [Promise.reject(this.#failure)];
    return this.#outbox.submitBatch(sends).map(async (outcome) => {
      const sent = /** @type {Sent} */ (await outcome);
      this.#live.sent(sent.conversation);
      return sent;
    });
  }

  /** @param {Parameters<Outbox["submit"]>[0]} item */
  async #submit(item) {
    if (this.#failure) throw this.#failure;
    return this.#outbox.submit(item);
  }

  /**
   * @param {Handler | undefined} handler
   * @param {SubscribeOptions} options
   */
  #subscribe(handler, options) {
    this.#requireOpen();
    if (this.#subscription) {
      const hint = "share one handler, connect a second client, or use autoConfirm with onMessage";
      throw new PeerLinkError("ALREADY_SUBSCRIBED", "a client has at most one subscription", { hint });
    }
    this.#subscription = new Subscription(
      {
        connection: this.#connection,
        submit: (request) => this.#submit({ request }),
        readMarks: this.#readMarks,
        reply: this.reply.bind(this),
        replies: this.#replies,
        isReply: (message) => this.#requests.isReply(message),
        receiptArrived: (receipt) => this.#tracker.record(receipt),
        receiptDue: (receipt) => this.#onReceipt(receipt),
        noticeDue: (notice) => this.#noticeListeners.forEach((listener) => this.#notify(listener, notice)),
        report: (error) => this.#report(error),
      },
      handler,
      options,
    );
    if (this.#connection.attached) this.#subscription.start(this.#connection.attached);
  }

  /** @param {Receipt} receipt */
  #onReceipt(receipt) {
    this.#receiptListeners.forEach((listener) => this.#notify(listener, receipt));
  }

  /** @param {Attached} attached */
  #onAttached(attached) {
    if (!this.name) this.#adopt(attached);
    if (number(attached.last_sequence) < this.#outbox.settled) {
      this.#fail(clusterChanged("the cluster has returned to an earlier state"));
      return;
    }
    // In this order, because a read mark must follow the confirmation of its message.
    this.#subscription?.start(attached);
    this.#outbox.resend();
    this.#readMarks.resend();
    this.#signals.resend();
    this.#live.reconnected();
    this.#setState("connected");
  }

  /** @param {Frame} frame */
  #onFrame({ outcomes, deliveries, signal }) {
    this.#live.receive({ deliveries, signal });
    if (signal) this.#signals.receive(signal);
    if (outcomes) this.#outbox.settle(outcomes);
    if (deliveries?.deliveries) this.#outbox.progressed();
    if (deliveries) this.#subscription?.receive(deliveries);
  }

  /** @param {PeerLinkError} error */
  #fail(error) {
    const wasConnected = this.#state !== undefined;
    this.#end(error);
    if (wasConnected) this.#report(error);
  }

  /** @param {PeerLinkError} error */
  #end(error) {
    if (this.#failure) return;
    this.#failure = error;
    this.#connection.stop();
    this.#subscription?.stop();
    this.#live.close();
    this.#outbox.fail(error);
    this.#tracker.fail(error);
    this.#requests.fail(error);
    void this.#closeWorkers(0);
    this.#setState("closed");
  }

  /** @param {State} state */
  #setState(state) {
    if (this.#state === "connected") this.#connectedUntil = Date.now();
    this.#state = state;
    this.#onAttachEnded?.(false);
    if (this.#options.onState) this.#notify(this.#options.onState, state);
  }

  /**
   * @template T
   * @param {(value: T) => unknown} listener
   * @param {T} value
   */
  async #notify(listener, value) {
    try {
      await listener(value);
    } catch (cause) {
      this.#report(new PeerLinkError("LISTENER_FAILED", "a listener failed", { hint: "the listener's error is in cause", cause }));
    }
  }

  /** @param {PeerLinkError} error */
  #report(error) {
    const call = async () => (this.#options.onError ?? console.error)(error);
    // Printing can throw too, and an unhandled rejection would end the process.
    call()
      .catch(console.error)
      .catch(() => console.error(error.message));
  }
}

/**
 * @param {HttpApi} http
 * @param {import("./options.js").Limits} limits
 * @param {number} deadline
 * @returns {Promise<{name: string, scopes?: string[]}>}
 */
async function identify(http, limits, deadline) {
  for (let failures = 0; ; failures++) {
    try {
      return await http.request("GET", "/v1/me", { timeoutMs: Math.min(limits.attachTimeoutMs, limits.connectTimeoutMs) });
    } catch (error) {
      const delay = backoff(failures, limits.reconnectMinMs, limits.reconnectMaxMs);
      if (!(error instanceof PeerLinkError && error.retryable) || performance.now() + delay > deadline) throw error;
      await sleep(delay);
    }
  }
}
