import type { NodeProcesses, Site } from "../chat/types.js";

export interface PeerLinkSystem {
  name: "peerlink";
  distribution: string;
  /** The directory of the JavaScript client's package. */
  client: string;
}

export interface SynapseSystem {
  name: "synapse";
  python: string;
  postgres: string | undefined;
}

/** The lengths of the phases are in seconds. */
export interface Load {
  members: number;
  rate: number;
  warmup: number;
  duration: number;
  idle: number;
  /** The number of channels of the wide member, if there is one. */
  wideMember: number | undefined;
  restart: boolean;
  subscribed: boolean;
  pushBurst: boolean;
}

export interface Options {
  system: PeerLinkSystem | SynapseSystem;
  load: Load;
  basePort: number;
  logs: string | undefined;
}

export interface Member {
  index: number;
  channels: string[];
  /** The channel on the screen. */
  viewed: string;
  isFocused: boolean;
}

/** A running server that has the members and their channels. */
export interface Community {
  version: string;
  url: string;
  node: NodeProcesses;
  /** By member. */
  tokens: string[];
  /** The server's ids of the channels, if they differ from the names. */
  channelIds?: Record<string, string>;
}

export interface Server {
  /** Throws if a program is missing. */
  check(): Promise<void>;
  start(site: Site, members: Member[], signal: AbortSignal): Promise<Community>;
  /** Resolves as soon as the server is ready again. */
  restart?(): Promise<void>;
  stop(): Promise<void>;
}

/** The load generator's input. */
export interface Plan {
  system: Options["system"];
  load: Load;
  community: Community;
}

/** Gets what a member's app displays. */
export interface Screen {
  /** A post is in the open timeline. */
  shown(text: string): void;
  /** The unread count of another channel has risen. */
  badge(channel: string): void;
}

/** The posts of a channel so far. */
export interface Posted {
  count: number;
  lastId: string;
}

/** One member's open app. It writes to the viewed channel. */
export interface App {
  /** Resolves to the post's id. */
  post(text: string): Promise<string>;
  reply(id: string, text: string): Promise<unknown>;
  react(id: string, key: string): Promise<unknown>;
  edit(id: string, text: string): Promise<unknown>;
  /** Whether the app is connected, and its timeline and its unread counts have these posts. */
  isCurrent(posted: Map<string, Posted>): boolean;
}

/** Opens the apps of one system. */
export interface Driver {
  /** What makes the app's calls. */
  name: "model" | "plain calls" | "matrix";
  open(member: Member, screen: Screen): Promise<App>;
  /** Posts without an app, so that the request is not counted. Resolves to the post's id. */
  postDirectly?(member: Member, text: string): Promise<string>;
}

export type GeneratorMessage = { figures: object } | { restart: true };
