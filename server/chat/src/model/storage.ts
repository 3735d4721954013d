import { forget, savedKeys } from "@peerlink/ui/saved.ts";
import type { PeerLinkClient, TimelineOptions } from "peerlink";
import { Drafts } from "./drafts.ts";
import { Timelines } from "./timelines.ts";

const prefixOf = (peer: string) => `chat.${peer}/`;

/** Deletes the drafts, the unsent messages and everything else that the browser has saved for a user. */
export async function forgetUser(peer: string) {
  savedKeys(prefixOf(peer)).forEach(forget);
}

/** What the browser saves for a user. */
export class UserStorage {
  /** The start of the user's keys. */
  readonly prefix: string;
  readonly drafts: Drafts;
  readonly timelines: Timelines;

  static async open(client: PeerLinkClient, functions: Pick<TimelineOptions, "send" | "edit"> = {}) {
    return new UserStorage(client, functions);
  }

  constructor(client: PeerLinkClient, functions: Pick<TimelineOptions, "send" | "edit"> = {}) {
    this.prefix = prefixOf(client.name);
    this.drafts = new Drafts(this.prefix);
    this.timelines = new Timelines(client, this.prefix, functions);
  }

  close() {
    this.timelines.save();
  }
}
