import { Overlays } from "@peerlink/ui/overlays.ts";
import { Query } from "@peerlink/ui/query.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Store } from "@peerlink/ui/store.ts";
import {
  type ConversationList,
  type HttpApi,
  type PeerLinkClient,
  type Presence,
  type ThreadList,
  type TimelineOptions,
} from "peerlink";
import { attention, badge, mentionsBadge, otherPerson } from "./attention.ts";
import { Copies } from "./copies.ts";
import type { Drafts } from "./drafts.ts";
import { readInvitations } from "./invitations.ts";
import { roomOf } from "./messages.ts";
import { Navigation } from "./navigation.ts";
import { Notifications } from "./notifications.ts";
import { People } from "./people.ts";
import { Places } from "./places.ts";
import { Rooms } from "./rooms.ts";
import type { Route } from "./routes.ts";
import { SeenMentions } from "./seen-mentions.ts";
import type { UserStorage } from "./storage.ts";
import type { Tab } from "./tab.ts";
import type { Timelines } from "./timelines.ts";

export interface SessionOptions {
  urls: string[];
  token: string | (() => string | Promise<string>);
  functions?: Pick<TimelineOptions, "send" | "edit">;
  /** Keeps the route in this tab's address. */
  tab?: Tab;
  /** Where the previous session was. The new one continues there only if it has the same user. */
  resume?: { name: string; route: Route };
  /** Shows account names beside display names, and finds a person by the exact one, as an operator needs it. */
  showsAccounts?: boolean;
  /** Tells whether a name outside the list of conversations is a work queue. Without it, none is. */
  isQueue?: (http: HttpApi, name: string) => Promise<boolean>;
  /** The routers have ended the session for good. */
  onEnded: (error: unknown) => void;
  /** Gets the cause while the first connection keeps failing. */
  onObstacle?: (error: unknown) => void;
}

/** Without `ids`, any message of the room may have changed. Without a room, any message may have. */
type ChangeListener = (room?: string, ids?: string[]) => void;

/** The list stops loading here, and the sidebar then says so. */
export const ROOMS_MAX = 20_000;
/** A router reports the presence of this many people to a session. */
const PRESENCE_MAX = 1_000;

/**
 * Everything that belongs to one user: the connection, the lists, the rooms, the route and the open dialogs. A change
 * of user replaces it.
 */
export class ChatSession extends Store {
  readonly client: PeerLinkClient;
  readonly name: string;
  readonly http: HttpApi;
  readonly storage: UserStorage;
  readonly people: People;
  readonly drafts: Drafts;
  readonly conversations: ConversationList;
  readonly threads: ThreadList;
  readonly timelines: Timelines;
  readonly rooms: Rooms;
  readonly navigation: Navigation = new Navigation(this);
  readonly overlays = new Overlays();
  readonly copies = new Copies(this);
  readonly places: Places;
  readonly notifications: Notifications;
  readonly seenMentions: SeenMentions;
  /** The invitations that wait for an answer. */
  readonly invitations = new Query(() => readInvitations(this.http));
  /** Whether the session can move to a router at another address. */
  readonly canFailOver: boolean;
  connected = true;
  isClosed = false;
  /** Why the session cannot reconnect, if that is known. */
  obstacle: unknown;

  blocked: Set<string> = new Set();

  /** Gets the failures that belong to no view. */
  onFailure: (error: unknown) => void = this.overlays.fail;
  #lastRoom: Saved<string>;
  #presence: Map<string, Presence> = new Map();
  #changeListeners: Set<ChangeListener> = new Set();
  #watched = "-";

  constructor(
    client: PeerLinkClient,
    storage: UserStorage,
    { urls, tab, resume, showsAccounts, isQueue }: SessionOptions,
  ) {
    super();
    this.client = client;
    this.name = client.name;
    this.http = client.http;
    this.storage = storage;
    this.people = new People(client.http, showsAccounts);
    this.drafts = storage.drafts;
    this.conversations = client.conversationList({ pageSize: 200, maxBody: 0, threads: "apart" });
    this.threads = client.threadList();
    this.timelines = storage.timelines;
    this.rooms = new Rooms(this, isQueue);
    this.notifications = new Notifications(client.http);
    this.places = new Places(this.name);
    this.seenMentions = new SeenMentions(storage.prefix);
    for (const list of [this.conversations, this.threads]) list.subscribe((items) => this.seenMentions.follow(items));
    this.onMessagesChanged((room, ids) => this.copies.outdate(room, ids));
    this.canFailOver = urls.length > 1;
    this.#lastRoom = new Saved("localStorage", `${storage.prefix}last-room`, "");
    if (tab) this.navigation.attach(tab, "#");
    if (resume?.name === this.name) this.navigation.go(resume.route);
    this.conversations.subscribe((rooms) => {
      for (const { group, name, displayName } of rooms) if (!group) this.people.learn(name, displayName);
      if (rooms.length < ROOMS_MAX && !this.conversations.error) void this.conversations.loadMore();
      this.rooms.listChanged();
      this.#watch();
    });
  }

  close() {
    this.isClosed = true;
    this.navigation.detach();
    this.storage.close();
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

  /** Notes the room that the next visit starts in. */
  rememberRoom(name: string) {
    if (this.listed(name)) this.#lastRoom.value = name;
  }

  /** Returns what to show if the address names nothing. */
  startRoute(): Route {
    const rooms = this.conversations.items;
    const room =
      this.listed(this.#lastRoom.value) ??
      rooms.find(({ name, displayName }) => (displayName ?? name) === "general") ??
      rooms.find(({ channel }) => channel) ??
      rooms[0];
    return room ? { room: room.name } : { view: "browse" };
  }

  /** Returns the numbers for the badges. `total` is the one in the page's title. */
  counts() {
    const sum = (numbers: number[]) => numbers.reduce((total, each) => total + each, 0);
    const rooms = this.conversations.items;
    const inRooms = rooms.map((room) => [this.seenMentions.subtractFrom(room), attention(room)] as const);
    const inThreads = this.threads.items
      .filter((thread) => thread.unread > 0)
      .map((thread) => [this.seenMentions.subtractFrom(thread), attention(this.listed(thread.name), true)] as const);
    const threads = sum(inThreads.map(([thread, level]) => badge(thread, level)));
    const invitations = this.invitations.data?.length ?? 0;
    return {
      threads,
      invitations,
      mentions: sum([...inRooms, ...inThreads].map(([each, level]) => mentionsBadge(each, level))),
      total: threads + invitations + sum(inRooms.map(([room, level]) => badge(room, level))),
    };
  }

  presenceOf(peer: string) {
    return this.#presence.get(peer);
  }

  async setBlocked(peer: string, blocked: boolean) {
    await this.http.blocks[blocked ? "add" : "remove"](peer);
    this.#setBlocks(blocked ? [...this.blocked, peer] : [...this.blocked].filter((other) => other !== peer));
  }

  /** Reads a group and the lists again after the user has joined, left or changed it. */
  async groupChanged(name: string) {
    this.#reloadGroup(name);
    await this.conversations.refresh();
  }

  /** Calls the listener when stored messages may have changed. Returns its undo. */
  onMessagesChanged(listener: ChangeListener) {
    this.#changeListeners.add(listener);
    return () => void this.#changeListeners.delete(listener);
  }

  #setBlocks(peers: string[]) {
    this.blocked = new Set(peers);
    this.changed();
  }

  #watch() {
    const peers = [...new Set(this.conversations.items.flatMap((room) => otherPerson(room) ?? []))]
      .slice(0, PRESENCE_MAX)
      .sort();
    if (peers.join() === this.#watched || this.isClosed) return;
    this.#watched = peers.join();
    for (const peer of this.#presence.keys()) if (!peers.includes(peer)) this.#presence.delete(peer);
    this.client.watch({
      presenceOf: peers,
      onPresence: (presence) => {
        this.#presence.set(presence.peer, presence);
        this.changed();
      },
      onRevised: ({ conversation, ids }) =>
        this.#changeListeners.forEach((listener) => listener(roomOf(conversation, this.name), ids)),
      onGroupChanged: ({ conversation, othersOnly }) =>
        othersOnly ? this.rooms.reload(conversation) : this.#reloadGroup(conversation),
      onName: ({ peer, displayName }) => this.people.learn(peer, displayName),
      onBlocks: (blocked) => this.#setBlocks(blocked),
      onSync: ({ continued, invited }) => continued || this.catchUp(invited),
    });
  }

  #reloadGroup(name: string) {
    this.rooms.reload(name);
    void this.invitations.reload();
  }

  /**
   * Reads again what a missed signal may have changed.
   * @param invited false if the user is known to have no invitations
   */
  catchUp(invited = true) {
    this.rooms.catchUp();
    this.people.outdate();
    if (invited || this.invitations.data?.length !== 0) void this.invitations.reload();
    this.#changeListeners.forEach((listener) => listener());
  }

  setConnected(connected: boolean, obstacle?: unknown) {
    this.connected = connected;
    this.obstacle = obstacle;
    this.changed();
  }
}
