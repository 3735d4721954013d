import { Store } from "@peerlink/ui/store.ts";
import {
  connect,
  type ConversationList,
  type HttpApi,
  type PeerLinkClient,
  type Presence,
  type ThreadList,
  type TimelineOptions,
} from "peerlink";
import { Drafts } from "./drafts.ts";
import { roomOf } from "./messages.ts";
import { People } from "./people.ts";
import { attention, badge, otherPerson } from "./rooms.ts";
import { Timelines } from "./timelines.ts";
import { isTemporary } from "./words.ts";

export interface SessionOptions {
  urls: string[];
  token: string | (() => string | Promise<string>);
  functions?: Pick<TimelineOptions, "send" | "edit">;
  /** The routers have ended the session for good. */
  onEnded: (error: unknown) => void;
  /** Gets the cause while the first connection keeps failing. */
  onObstacle?: (error: unknown) => void;
}

const ROOMS_MAX = 1_000;
const BLOCKED_MAX = 1_000;

/** Returns the prefix of everything that the browser saves for a user. */
export const storageOf = (peer: string) => `chat.${peer}/`;

/** One user's connection, with the lists and the state that all views share. */
export class ChatSession extends Store {
  readonly client: PeerLinkClient;
  readonly name: string;
  readonly http: HttpApi;
  readonly storage: string;
  readonly people: People;
  readonly drafts: Drafts;
  readonly conversations: ConversationList;
  readonly threads: ThreadList;
  readonly timelines: Timelines;
  connected = true;
  /** Why the session cannot reconnect, if that is known. */
  obstacle: unknown;
  /** Increases whenever one of the user's groups or invitations may have changed. */
  groupChanges = 0;
  blocked: Set<string> = new Set();
  /** Empty until they are known. */
  scopes: string[] = [];
  /** Gets the failures that belong to no view. */
  onFailure: (error: unknown) => void = () => {};
  #presence: Map<string, Presence> = new Map();
  #changeListeners: Set<(room: string | undefined) => void> = new Set();
  #watched = "-";
  #closed = false;

  static async open({ urls, token, functions = {}, onEnded, onObstacle }: SessionOptions) {
    let session: ChatSession | undefined = undefined;
    const client = await connect({
      url: urls,
      token,
      autoConfirm: true,
      requestTimeoutMs: 10_000,
      reconnectMaxMs: 2_000,
      onState: (state) => session && session.#setConnected(state === "connected"),
      onError: (error) => {
        if (!session) return onObstacle?.(error);
        if (session.#closed) return;
        if (client.state === "closed") onEnded(error);
        else if (error.code === "DELIVERY_GAP") session.#catchUp();
        else if (client.state === "reconnecting") session.#setConnected(false, error);
        else if (!isTemporary(error)) session.onFailure(error);
      },
    });
    session = new ChatSession(client, functions);
    return session;
  }

  constructor(client: PeerLinkClient, functions: Pick<TimelineOptions, "send" | "edit">) {
    super();
    this.client = client;
    this.name = client.name;
    this.http = client.http;
    this.storage = storageOf(client.name);
    this.people = new People(client.http);
    this.drafts = new Drafts(this.storage);
    this.conversations = client.conversationList({ pageSize: 200, maxBody: 0, threads: "apart" });
    this.threads = client.threadList();
    this.timelines = new Timelines(client, this.storage, functions);
    this.conversations.subscribe((rooms) => {
      for (const { group, name, displayName } of rooms) if (!group) this.people.learn(name, displayName);
      if (rooms.length < ROOMS_MAX && !this.conversations.error) void this.conversations.loadMore();
      this.#watch();
    });
    void this.#loadAccount();
  }

  close() {
    this.#closed = true;
    this.timelines.save();
    void this.client.close({ timeoutMs: 1_000 });
  }

  /** Returns the conversation if it is in the loaded part of the list. */
  listed(name: string) {
    return this.conversations.items.find((room) => room.name === name);
  }

  /** Returns the room for writing to a person. An imported conversation continues where its history is. */
  roomWith(peer: string) {
    return this.conversations.items.find((room) => otherPerson(room) === peer)?.name ?? peer;
  }

  /** Returns a room's name for people, with a hash sign for a channel. */
  titleOf(name: string) {
    const room = this.listed(name);
    const person = room ? otherPerson(room) : name;
    if (person) return this.people.nameOf(person);
    return `${room?.channel ? "#" : ""}${room?.displayName ?? name}`;
  }

  /** Returns the numbers for the badges. `total` is the one in the page's title. */
  counts() {
    const sum = (numbers: number[]) => numbers.reduce((total, each) => total + each, 0);
    const rooms = this.conversations.items;
    const unreadThreads = this.threads.items.filter((thread) => thread.unread > 0);
    const threads = sum(unreadThreads.map((thread) => badge(thread, attention(this.listed(thread.name), true))));
    return {
      threads,
      mentions: sum([...rooms, ...unreadThreads].map((each) => each.unreadMentions)),
      total: threads + sum(rooms.map((room) => badge(room, attention(room)))),
    };
  }

  presenceOf(peer: string) {
    return this.#presence.get(peer);
  }

  async setBlocked(peer: string, blocked: boolean) {
    await this.http.blocks[blocked ? "add" : "remove"](peer);
    this.blocked = new Set(blocked ? [...this.blocked, peer] : [...this.blocked].filter((other) => other !== peer));
    this.changed();
    void this.conversations.refresh();
    void this.threads.refresh();
  }

  /** Reads the lists again after the user has joined, left or changed a group. */
  async groupsChanged() {
    this.groupChanges++;
    this.changed();
    await this.conversations.refresh();
  }

  /** Calls the listener when stored messages of a room may have changed, and without a room if those of any may have. Returns its undo. */
  onMessagesChanged(listener: (room: string | undefined) => void) {
    this.#changeListeners.add(listener);
    return () => void this.#changeListeners.delete(listener);
  }

  async #loadAccount() {
    try {
      const [{ scopes }, blocks] = await Promise.all([
        this.http.me(),
        this.http.blocks.list({ limit: BLOCKED_MAX }).catch(() => undefined),
      ]);
      this.scopes = scopes;
      if (blocks) this.blocked = new Set(blocks.blocked.map(({ peer }) => peer));
      this.changed();
    } catch {
      // The next connection reads them again.
    }
  }

  #watch() {
    const peers = [...new Set(this.conversations.items.flatMap((room) => otherPerson(room) ?? []))]
      .slice(0, ROOMS_MAX)
      .sort();
    if (peers.join() === this.#watched || this.#closed) return;
    this.#watched = peers.join();
    for (const peer of this.#presence.keys()) if (!peers.includes(peer)) this.#presence.delete(peer);
    this.client.watch({
      presenceOf: peers,
      onPresence: (presence) => {
        this.#presence.set(presence.peer, presence);
        this.changed();
      },
      // Otherwise the first open room would change the selection, and every list would read again.
      onTyping: () => {},
      onChanged: ({ conversation, lastSequence }) => {
        if (!lastSequence) this.#changeListeners.forEach((listener) => listener(roomOf(conversation, this.name)));
      },
      onGroupChanged: () => {
        this.groupChanges++;
        this.changed();
      },
    });
  }

  #catchUp() {
    this.groupChanges++;
    this.changed();
    this.#changeListeners.forEach((listener) => listener(undefined));
    void this.#loadAccount();
  }

  #setConnected(connected: boolean, obstacle?: unknown) {
    if (connected && !this.connected) this.#catchUp();
    this.connected = connected;
    this.obstacle = obstacle;
    this.changed();
  }
}
