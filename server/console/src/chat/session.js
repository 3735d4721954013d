import { connect } from "peerlink";
import { isTemporary } from "../lib/refresher.js";
import { Store } from "../lib/store.js";
import { describe } from "../ui/states.js";
import { toast, toastError } from "../ui/toasts.js";
import { Activity } from "./activity.js";
import { Conversations } from "./conversations.js";
import { fromContent, nameOf } from "./message.js";

/** @import { PeerLinkClient, Timeline } from "peerlink" */

const WATCHED_MAX = 1_000;

/** One peer's connection. It passes what arrives to the conversation list, and marks the open thread as read. */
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
  /** @type {Map<string, Timeline>} the open thread, and those that were left with pending messages */
  #timelines = new Map();
  /** @type {string | undefined} */
  #open;
  /** Whether the end of the open thread is on the screen. */
  #reading = false;
  /** @type {Map<string, string>} the id of the last message that this session confirmed and has not marked as read */
  #lastUnread = new Map();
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
    this.conversations = new Conversations(client.http);
    this.conversations.subscribe(() => {
      this.#watch();
      this.#markOpenRead();
    });
    this.#watch();
    client.subscribe((message) => this.#receive(message));
    client.onNotice((notice) => this.#onNotice(notice));
  }

  close() {
    this.#closed = true;
    this.conversations.close();
    void this.#client.close();
  }

  /**
   * Makes this the open thread, until its `close` is called.
   * @param {string} name
   */
  openThread(name) {
    const timeline = this.#timelines.get(name) ?? this.#client.timeline(name);
    this.#open = name;
    this.#reading = false;
    this.#watch();
    const update = () => {
      const last = timeline.items.filter((item) => !item.pending).at(-1);
      if (last?.sender === this.name) this.#record(last);
      if (this.#open === name || timeline.items.at(-1)?.pending) return;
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
   * @param {string} name
   * @param {boolean} reading
   */
  setReading(name, reading) {
    if (this.#open !== name) return;
    this.#reading = reading;
    // A render can run between a message's handler and its confirmation. A read mark covers only confirmed messages.
    setTimeout(() => this.#markOpenRead());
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
    const name = this.#nameOf(notice.conversation);
    if (notice.type === "retracted") return this.conversations.reread(name);
    this.#schedulesChanged();
    if (notice.type === "schedule_failed") return toast(`A scheduled message to ${name} was not sent. ${describe(notice.error)}`, true);
    this.conversations.refresh();
  }

  #schedulesChanged() {
    this.scheduleChanges++;
    this.changed();
  }

  /** @param {import("peerlink").Message} message */
  #receive(message) {
    const name = this.#nameOf(message.conversation);
    const read = this.#reading && this.#open === name;
    this.activity.setTyping(name, message.sender, false);
    this.#record(message);
    if (read) {
      message.markRead();
      this.#lastUnread.delete(name);
      this.conversations.markRead(name, message.sequence);
    } else {
      this.#lastUnread.set(name, message.id);
    }
  }

  /** @param {import("peerlink").Content | import("peerlink").TimelineMessage} message */
  #record(message) {
    this.conversations.record(this.#nameOf(message.conversation), fromContent(message), message.sender === this.name);
  }

  #markOpenRead() {
    const conversation = this.#reading && this.#open && this.conversations.get(this.#open);
    if (!conversation || conversation.unread === 0 || this.#closed) return;
    const { name, lastSequence } = conversation;
    const id = this.#lastUnread.get(name);
    this.#lastUnread.delete(name);
    this.conversations.markRead(name, lastSequence);
    // Only the session can order the mark after its own confirmation. Without a sequence, the route marks all confirmed messages.
    void (id ? this.#client.markRead(id).catch(toastError) : this.#markConfirmedRead(name));
  }

  /** @param {string} name */
  async #markConfirmedRead(name) {
    try {
      await this.http.request("POST", `/v1/conversations/${name}/read`);
    } catch (error) {
      if (isTemporary(error) && !this.#closed) setTimeout(() => this.#markConfirmedRead(name), 1_000);
    }
  }

  #watch() {
    const direct = this.conversations.items.filter(({ group }) => !group).map(({ name }) => name);
    const open = this.#open;
    const peers = new Set([...(open && !this.conversations.get(open)?.group ? [open] : []), ...direct].slice(0, WATCHED_MAX));
    const watched = [...peers].sort().join();
    if (watched === this.#watched || this.#closed) return;
    this.#watched = watched;
    this.activity.retainPresence(peers);
    this.#client.watch({
      presenceOf: [...peers],
      onPresence: (presence) => this.activity.setPresence(presence),
      onTyping: ({ conversation, peer, stopped }) => this.activity.setTyping(this.#nameOf(conversation), peer, !stopped),
      onSent: (message) => this.#record(message),
      onRead: ({ conversation, sequence }) => this.conversations.markRead(this.#nameOf(conversation), sequence),
      onChanged: ({ conversation }) => this.conversations.reread(this.#nameOf(conversation)),
      onMuteChanged: ({ conversation }) => this.conversations.reread(this.#nameOf(conversation)),
      onGroupChanged: ({ conversation }) => {
        this.groupChanges++;
        this.conversations.reread(conversation);
        this.changed();
      },
      onSync: () => this.#catchUp(),
    });
  }

  #catchUp() {
    this.groupChanges++;
    this.#schedulesChanged();
    this.conversations.refresh();
  }

  /**
   * @param {boolean} connected
   * @param {unknown} [obstacle]
   */
  #setConnected(connected, obstacle) {
    this.connected = connected;
    this.obstacle = obstacle;
    if (connected) this.conversations.reread();
    this.changed();
  }

  /** @param {string} conversation */
  #nameOf(conversation) {
    return nameOf(conversation, this.name);
  }
}
