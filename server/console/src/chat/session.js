import { connect } from "peerlink";
import { Store } from "../lib/store.js";
import { describe } from "../ui/states.js";
import { toast, toastError } from "../ui/toasts.js";
import { Activity } from "./activity.js";
import { nameOf } from "./message.js";

/** @import { PeerLinkClient, Timeline } from "peerlink" */

const WATCHED_MAX = 1_000;

/** Whether a request that failed with this error may succeed when it is repeated. */
export const isTemporary = (/** @type {any} */ error) => error?.retryable === true || error?.code === "OUTCOME_UNKNOWN";

/** One peer's connection, with its conversation list and its open timelines. */
export class ChatSession extends Store {
  connected = true;
  /** @type {unknown} why the session cannot reconnect, if that is known */
  obstacle;
  /** @type {Map<string, string>} unfinished input, by conversation name */
  drafts = new Map();
  /** Increases whenever the peer's schedules may have changed. */
  scheduleChanges = 0;
  /** Increases whenever one of the peer's groups or invitations may have changed. */
  groupChanges = 0;
  activity = new Activity();
  #client;
  /** @type {Map<string, Timeline>} the open thread, and those that were left with unfinished sends or changes */
  #timelines = new Map();
  /** @type {string | undefined} */
  #open;
  /** @type {string | undefined} */
  #watched;
  #closed = false;

  /**
   * @param {string[]} url
   * @param {string} token
   * @param {(error: unknown) => void} onEnded called if the routers end the session for good
   * @param {(error: unknown) => void} onObstacle called with the cause while the first connection keeps failing
   */
  static async open(url, token, onEnded, onObstacle) {
    /** @type {ChatSession | undefined} */
    let session = undefined;
    const client = await connect({
      url,
      token,
      autoConfirm: true,
      reportCancellations: true,
      requestTimeoutMs: 10_000,
      reconnectMaxMs: 2_000,
      onState: (state) => session && session.#setConnected(state === "connected"),
      onError: (error) => {
        if (!session) return onObstacle(error);
        if (session.#closed) return;
        if (client.state === "closed") onEnded(error);
        else if (error.code === "DELIVERY_GAP") session.#catchUp();
        else if (!isTemporary(error)) toastError(error);
        else if (client.state === "reconnecting") session.#setConnected(false, error);
      },
    });
    session = new ChatSession(client);
    return session;
  }

  /** @param {PeerLinkClient} client */
  constructor(client) {
    super();
    this.#client = client;
    this.name = client.name;
    this.http = client.http;
    this.conversations = client.conversationList({ pageSize: 100 });
    this.conversations.subscribe(() => this.#watch());
    client.onMessage(({ conversation, sender }) => this.activity.setTyping(this.#nameOf(conversation), sender, false));
    client.onNotice((notice) => this.#onNotice(notice));
  }

  close() {
    this.#closed = true;
    this.conversations.close();
    void this.#client.close();
  }

  /**
   * Returns the conversation if it is in the loaded part of the list.
   * @param {string} name
   */
  listed(name) {
    return this.conversations.items.find((item) => item.name === name);
  }

  /**
   * Makes this the open thread, until its `close` is called.
   * @param {string} name
   */
  openThread(name) {
    const timeline = this.#timelines.get(name) ?? this.#client.timeline(name);
    this.#open = name;
    this.#watch();
    const update = () => {
      if (this.#open === name || timeline.items.some((item) => item.pending || item.changing || item.error)) return;
      timeline.close();
      this.#timelines.delete(name);
    };
    if (!this.#timelines.has(name)) timeline.subscribe(update);
    this.#timelines.set(name, timeline);
    const close = () => {
      if (this.#open === name) this.#open = undefined;
      update();
    };
    return { timeline, close };
  }

  /**
   * @param {{to: string, text: string, inReplyTo?: string}} message
   * @param {import("peerlink").ScheduleOptions} options
   */
  async schedule({ to, text, inReplyTo }, options) {
    await this.#client.schedule(to, text, { ...options, inReplyTo }).finally(() => this.#schedulesChanged());
  }

  /** @param {import("peerlink").Notice} notice */
  #onNotice(notice) {
    if (notice.type === "retracted") return;
    this.#schedulesChanged();
    if (notice.type === "schedule_failed") toast(`A scheduled message to ${this.#nameOf(notice.conversation)} was not sent. ${describe(notice.error)}`, true);
  }

  #schedulesChanged() {
    this.scheduleChanges++;
    this.changed();
  }

  #watch() {
    const direct = this.conversations.items.filter(({ group }) => !group).map(({ name }) => name);
    const open = this.#open;
    const peers = new Set([...(open && !this.listed(open)?.group ? [open] : []), ...direct].slice(0, WATCHED_MAX));
    const watched = [...peers].sort().join();
    if (watched === this.#watched || this.#closed) return;
    this.#watched = watched;
    this.activity.retainPresence(peers);
    this.#client.watch({
      presenceOf: [...peers],
      onPresence: (presence) => this.activity.setPresence(presence),
      onTyping: ({ conversation, peer, stopped }) => this.activity.setTyping(this.#nameOf(conversation), peer, !stopped),
      onGroupChanged: () => {
        this.groupChanges++;
        this.changed();
      },
      onSync: () => this.#catchUp(),
    });
  }

  #catchUp() {
    this.groupChanges++;
    this.#schedulesChanged();
  }

  /**
   * @param {boolean} connected
   * @param {unknown} [obstacle]
   */
  #setConnected(connected, obstacle) {
    this.connected = connected;
    this.obstacle = obstacle;
    this.changed();
  }

  /** @param {string} conversation */
  #nameOf(conversation) {
    return nameOf(conversation, this.name);
  }
}
