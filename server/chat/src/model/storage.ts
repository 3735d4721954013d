import type { PeerLinkClient, TimelineOptions } from "peerlink";
import { Drafts } from "./drafts.ts";
import { Records } from "./records.ts";
import { Timelines } from "./timelines.ts";

type Functions = Pick<TimelineOptions, "send" | "edit">;

const prefixOf = (peer: string) => `chat.${peer}/`;

/**
 * Deletes the drafts, the unsent messages and everything else that the browser has saved for a user. The user's open
 * tabs save nothing more.
 */
export const forgetUser = (peer: string) => Records.forget(prefixOf(peer));

/** What the browser saves for a user. */
export class UserStorage {
  /** The start of the user's keys. */
  readonly prefix: string;
  readonly drafts: Drafts;
  readonly timelines: Timelines;
  readonly #records: Records;

  static async open(client: PeerLinkClient, functions: Functions = {}) {
    const records = new Records(prefixOf(client.name));
    await records.load();
    return new UserStorage(client, functions, records);
  }

  /** Without `records`, it uses only the local storage, and ignores other tabs. */
  constructor(client: PeerLinkClient, functions: Functions = {}, records = new Records(prefixOf(client.name))) {
    this.prefix = prefixOf(client.name);
    this.#records = records;
    this.drafts = new Drafts(records);
    this.timelines = new Timelines(client, records, functions);
  }

  close() {
    this.timelines.close();
    this.#records.close();
  }
}
