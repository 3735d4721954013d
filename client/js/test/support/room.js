import { sleep } from "../../src/time.js";
import { FakeCluster } from "./fake.js";

/** Plays the channel "lobby" for the client of alice. It answers reads by itself, and sends only the signals that the test asks for. */
export class FakeRoom {
  cluster = new FakeCluster();
  messages = [];
  trimmed = 0;
  readUpTo = 0;
  /** By default, the message after the read mark. */
  firstUnread;
  /** The parameters of each read. */
  requests = [];
  /** How many of the next requests fail. */
  failures = 0;
  /** A page without replies ends after it has skipped this many. */
  skippedMax = 4;
  /** Delays a response after it has been computed. */
  late = async () => {};
  #running = 0;
  /** The sequence of the changed message, for each revision. */
  #changes = [];

  static async open(t) {
    const room = new FakeRoom();
    room.client = await room.cluster.connect(t, { fetch: (url) => room.#fetch(url) });
    const sockets = Object.getPrototypeOf(room.cluster.socket);
    const { send } = sockets;
    sockets.send = function (text) {
      const before = this.sent("watch").at(-1)?.channels ?? [];
      send.call(this, text);
      const { watch } = JSON.parse(text);
      const watching = { continued_channels: watch?.channels?.filter((channel) => before.includes(channel)) };
      if (watch) queueMicrotask(() => this.push({ signal: { watching } }));
    };
    return room;
  }

  get watched() {
    return Boolean(this.cluster.socket.sent("watch").at(-1)?.channels);
  }

  /** Stores messages, and returns the sequence of the last. */
  append(count, fields = {}) {
    for (let added = 0; added < count; added++) {
      const sequence = this.messages.length + 1;
      this.messages.push({ id: `lobby/${sequence}`, sender: "bob", text: `text ${sequence}`, content_type: "text/plain", sent_at: new Date(sequence).toJSON(), ...fields });
      if (fields.thread) this.change(fields.thread, { replies: (this.messages[fields.thread - 1].replies ?? 0) + 1, last_reply: sequence });
    }
    return this.messages.length;
  }

  change(sequence, fields) {
    Object.assign(this.messages[sequence - 1], fields);
    this.#changes.push(sequence);
  }

  signal(signal) {
    this.cluster.socket.push({ signal });
  }

  push(...sequences) {
    const messages = sequences.map((sequence) => {
      const { sender, text, thread, mentions } = this.messages[sequence - 1];
      return { conversation: "lobby", first_sequence: String(sequence), sender, sent_at_ms: String(sequence), bodies: [btoa(text)], thread: thread && String(thread), mentions };
    });
    this.signal({ posted: { messages } });
  }

  /** Waits until no read is in progress. */
  async settled() {
    do await sleep(5);
    while (this.#running > 0);
  }

  async #fetch({ pathname, searchParams: query }) {
    if (this.failures > 0 && this.failures--) throw new TypeError("fetch failed");
    this.requests.push(query);
    const response = Response.json(this.#respond(pathname, query));
    this.#running++;
    await this.late();
    this.#running--;
    return response;
  }

  #respond(path, query) {
    if (path.startsWith("/v1/groups/")) return { group: "lobby", channel: true, role: "member" };
    if (path === "/v1/conversations") {
      const unread = this.messages.length - (this.firstUnread ? this.firstUnread - 1 : this.readUpTo);
      const summary = { conversation: "lobby", name: "lobby", read_up_to: this.readUpTo, unread, first_unread: this.firstUnread ?? this.readUpTo + 1 };
      return { conversations: [summary], more: false };
    }
    const state = { revision: `r${this.#changes.length}`, trimmed_up_to: this.trimmed };
    if (path.endsWith("/messages")) return { ...this.#page(query), ...state };
    const changed = new Set(this.#changes.slice(Number(query.get("since").slice(1))));
    return { messages: [...changed].filter((sequence) => sequence > this.trimmed).map((sequence) => this.messages[sequence - 1]), more: false, ...state };
  }

  #page(query) {
    const thread = query.get("thread");
    const [first, last] = [Math.max(Number(query.get("after")), this.trimmed) + 1, Math.min(Number(query.get("before") ?? Infinity) - 1, this.messages.length)];
    const sequences = Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => (query.has("after") ? first + index : last - index));
    const found = [];
    let [skipped, next, more] = [0, 0, false];
    for (const sequence of sequences) {
      const matches = !thread || String(this.messages[sequence - 1].thread ?? "none") === thread;
      more = skipped === this.skippedMax || (matches && found.length === Number(query.get("limit")));
      if (more) break;
      if (matches) found.push(sequence);
      else if (thread === "none") skipped++;
      next = sequence;
    }
    const placeholders = thread === "none" && !more ? this.#placeholders(Number(query.get("after")), last) : [];
    const messages = [...placeholders, ...found.sort((a, b) => a - b).map((sequence) => this.messages[sequence - 1])];
    return { messages, more, next: more && thread ? next : undefined };
  }

  #placeholders(after, last) {
    return this.messages
      .slice(after, Math.min(last, this.trimmed))
      .filter((root) => root.last_reply > this.trimmed)
      .map((root) => ({ ...root, text: "", retracted: true, placeholder: true }));
  }
}
