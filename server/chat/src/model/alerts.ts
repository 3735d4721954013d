import { undoAll } from "@peerlink/ui/store.ts";
import { attention, badge } from "./attention.ts";
import { excerpt, fromStored, routeTo } from "./messages.ts";
import { resolved, type Route } from "./routes.ts";
import type { ChatSession } from "./session.ts";

interface Source {
  key: string;
  name: string;
  thread: number | "none";
  last: number;
  firstUnread: number;
  count: number;
  onlyMentions: boolean;
}

/** A tab that shows the message has this long to mark it as read. */
const GRACE_MS = 1_000;
const SHOWN_PER_SOURCE_MAX = 5;

export interface Alert {
  title: string;
  body: string;
  /** The id of the message. */
  tag: string;
  route: Route;
}

interface AlertSink {
  /** The only room to announce. */
  room?: string;
  /** While this is false, new messages are passed over. */
  isWanted(): boolean;
  show(alert: Alert): Promise<void>;
}

/** Raises one alert for each new mention, reply and direct message that stays unread. */
export class Alerts {
  #session;
  #sink;
  /** The last message that each room and thread has been checked for. */
  #checked: Map<string, number> = new Map();
  /** Set once both lists have loaded. What was unread before is not announced. */
  #startedAt: number | undefined;

  #timer: ReturnType<typeof setTimeout> | undefined;
  #unsubscribe;
  #closed = false;

  constructor(session: ChatSession, sink: AlertSink) {
    this.#session = session;
    this.#sink = sink;
    this.#unsubscribe = undoAll(
      [session.conversations, session.threads].map((list) => list.subscribe(() => this.#onChange())),
    );
  }

  close() {
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#unsubscribe();
  }

  #onChange() {
    if (this.#startedAt !== undefined) {
      this.#timer ||= setTimeout(() => this.#check(), GRACE_MS);
    } else if (this.#session.conversations.loaded && this.#session.threads.loaded) {
      const sources = this.#sources();
      this.#startedAt = Math.max(0, ...this.#session.conversations.items.map((room) => room.activeAt?.getTime() ?? 0));
      this.#checked = new Map(sources.map(({ key, last }) => [key, last]));
    }
  }

  #sources(): Source[] {
    const session = this.#session;
    const rooms = session.conversations.items.map((room) => ({
      ...room,
      thread: "none" as const,
      last: room.lastMessage,
      level: attention(room),
    }));
    const threads = session.threads.items.map((thread) => ({
      ...thread,
      last: thread.lastReply,
      level: attention(session.listed(thread.name), true),
    }));
    return [...rooms, ...threads].map((each) => ({
      key: each.key,
      name: each.name,
      thread: each.thread,
      last: each.last?.sequence ?? 0,
      firstUnread: each.firstUnread ?? 0,
      count: badge(each, each.level),
      onlyMentions: each.level === "mentions",
    }));
  }

  #check() {
    this.#timer = undefined;
    const before = this.#checked;
    const sources = this.#sources();
    this.#checked = new Map(sources.map(({ key, last }) => [key, Math.max(last, before.get(key) ?? 0)]));
    if (!this.#sink.isWanted()) return;
    const { room } = this.#sink;
    for (const source of sources.filter(({ name }) => !room || name === room)) {
      const after = Math.max(before.get(source.key) ?? 0, source.firstUnread - 1);
      if (source.count > 0 && source.last > after) this.#announce(source, after).catch(() => {});
    }
  }

  async #announce({ name, thread, last, onlyMentions }: Source, after: number) {
    const { http, people, blocked, name: self } = this.#session;
    const page = await http.history(name, {
      before: last + 1,
      limit: 20,
      max_body: 0,
      ...(onlyMentions ? { mentions: "me" } : { thread }),
    });
    const messages = page.messages
      .map(fromStored)
      .filter(
        (message) =>
          message.sequence > after &&
          (message.thread ?? "none") === thread &&
          message.sentAt.getTime() > (this.#startedAt ?? 0),
      )
      .filter(({ sender, retracted }) => sender !== self && !blocked.has(sender) && !retracted)
      .slice(-SHOWN_PER_SOURCE_MAX);
    await people.load(messages.map(({ sender }) => sender));
    for (const message of messages) {
      if (this.#closed) return;
      const author = people.nameOf(message.sender);
      const room = this.#session.titleOf(name);
      const title = room === author ? author : `${author} in ${room}`;
      await this.#sink.show({ title, body: excerpt(message), tag: message.id, route: routeTo(message, self) });
    }
  }
}

/** Whether a notification that leads to this route has nothing left to announce. One without a room is a summary. */
export function isSettled(session: ChatSession, route: Route) {
  const { conversations, threads } = session;
  if (!conversations.loaded || !threads.loaded) return false;
  const { room: name, thread, at } = resolved(route, session.name);
  if (!name) return session.counts().total === 0;
  const room = session.listed(name);
  // An invitation names no message.
  if (!room || !at) return room !== undefined;
  // The push can overtake the signal that updates the lists.
  if ((room.lastMessage?.sequence ?? 0) < at && !thread) return false;
  const counts = thread ? threads.items.find(({ key }) => key === `${room.key}/${thread}`) : room;
  return counts !== undefined && (counts.firstUnread ?? Infinity) > at;
}
