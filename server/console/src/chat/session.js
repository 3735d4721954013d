import { connect } from "peerlink";
import { Store } from "../lib/store.js";
import { describe } from "../ui/states.js";
import { toast, toastError } from "../ui/toasts.js";
import { Activity } from "./activity.js";
import { nameOf } from "./message.js";
import { SenderNames } from "./sender-names.js";

/** @import { PeerLinkClient, Timeline } from "peerlink" */

const WATCHED_MAX = 1_000;

/** Identifies the view of a conversation, or of one of its threads. */
export const viewKey = (/** @type {{name: string, thread?: number | "none"}} */ { name, thread }) => (thread ? `${name}/${thread}` : name);

/** Whether a request that failed with this error may succeed when it is repeated. */
export const isTemporary = (/** @type {any} */ error) => error?.retryable === true || error?.code === "OUTCOME_UNKNOWN";

/** One peer's connection, with its conversation list and its open timelines. */
export class ChatSession extends Store {
  connected = true;
  /** @type {unknown} why the session cannot reconnect, if that is known */
  obstacle;
  /** @type {Map<string, string>} unfinished input, by `viewKey` */
  drafts = new Map();
  /** Increases whenever the peer's schedules may have changed. */
  scheduleChanges = 0;
  /** Increases whenever one of the peer's groups or invitations may have changed. */
  groupChanges = 0;
  /** Increases whenever a stored message of the open thread's conversation may have changed. */
  messageChanges = 0;
  activity = new Activity();
  #client;
  /** @type {Map<string, Timeline>} by `viewKey`: the open one, and those that were left with unfinished sends or changes */
  #timelines = new Map();
  /** @type {{name: string, thread?: number} | undefined} */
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
    this.senderNames = new SenderNames(client.http);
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
   * @param {number} [thread] shows only the replies to this root
   */
  openThread(name, thread) {
    const key = viewKey({ name, thread });
    const isOpen = () => this.#open !== undefined && viewKey(this.#open) === key;
    const timeline = this.#timelines.get(key) ?? this.#client.timeline(name, { thread });
    this.#open = { name, thread };
    this.#watch();
    const update = () => {
      if (isOpen() || timeline.items.some((item) => item.pending || item.changing || item.error)) return;
      timeline.close();
      this.#timelines.delete(key);
    };
    if (!this.#timelines.has(key)) timeline.subscribe(update);
    this.#timelines.set(key, timeline);
    const close = () => {
      if (isOpen()) this.#open = undefined;
      update();
    };
    return { timeline, close };
  }

  /**
   * @param {{to: string, text: string, inReplyTo?: string, thread?: number, mentions?: string[]}} message
   * @param {import("peerlink").ScheduleOptions} options
   */
  async schedule({ to, text, ...references }, options) {
    await this.#client.schedule(to, text, { ...options, ...references }).finally(() => this.#schedulesChanged());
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
    const open = this.#open?.name;
    const peers = new Set([...(open && !this.listed(open)?.group ? [open] : []), ...direct].slice(0, WATCHED_MAX));
    const watched = [...peers].sort().join();
    if (watched === this.#watched || this.#closed) return;
    this.#watched = watched;
    this.activity.retainPresence(peers);
    this.#client.watch({
      presenceOf: [...peers],
      onPresence: (presence) => this.activity.setPresence(presence),
      onTyping: ({ conversation, peer, stopped }) => this.activity.setTyping(this.#nameOf(conversation), peer, !stopped),
      onChanged: ({ conversation }) => {
        if (!this.#open?.thread || this.#nameOf(conversation) !== this.#open.name) return;
        this.messageChanges++;
        this.changed();
      },
      onGroupChanged: () => {
        this.groupChanges++;
        this.changed();
      },
      onSync: () => this.#catchUp(),
    });
  }

  #catchUp() {
    this.messageChanges++;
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
