import { isName } from "@peerlink/ui/format.ts";
import { Store } from "@peerlink/ui/store.ts";
import type { HttpApi } from "peerlink";

interface Person {
  peer: string;
  display_name: string;
}

const PEOPLE_MAX = 20_000;
const NAMES_PER_REQUEST = 100;
/** No signal reports the new name of a person outside the directory. */
const KEPT_MS = 60 * 60_000;
/** After a restart, a router first serves the lists of all members. */
const OUTDATED_MS = 60_000;
const RETRY_MS = 3_000;
/** A search for a rare name in a large channel can take several pages. */
const SEARCH_PAGES_MAX = 5;

const isDerived = (peer: string) => /\.[0-9a-f]{32}$/.test(peer);

/** The display names of the people on the screen. The names that one render asks for share a request. */
export class People extends Store {
  /** Whether each display name is followed by the account name, as an operator needs it. */
  readonly showsAccounts: boolean;
  #http;
  /** A name is undefined until its first response. */
  #known: Map<string, { displayName: string | undefined; dueAt: number }> = new Map();
  /** The people with each display name. */
  #bearers: Map<string, Set<string>> = new Map();
  #wanted: Set<string> = new Set();

  constructor(http: HttpApi, showsAccounts = false) {
    super();
    this.showsAccounts = showsAccounts;
    this.#http = http;
  }

  /** Returns the name to show. It is empty while it is being read, so that no derived name flashes up. */
  nameOf(peer: string) {
    const known = this.#known.get(peer);
    if (!known || Date.now() > known.dueAt) this.#want(peer, known?.displayName);
    if (known?.displayName) return known.displayName;
    if (!isDerived(peer) || this.showsAccounts) return peer;
    return known?.displayName === undefined ? "" : "Unnamed member";
  }

  /** Returns a few characters that tell this person from others with the same display name; otherwise nothing. */
  distinction(peer: string) {
    const displayName = this.#known.get(peer)?.displayName;
    if (this.showsAccounts) return displayName ? peer : "";
    if (displayName === undefined || (this.#bearers.get(displayName)?.size ?? 0) < 2) return "";
    if (isDerived(peer)) return peer.slice(-4);
    return displayName ? peer : "";
  }

  /**
   * Returns the unambiguous names of the known people, as pairs of a name and the peer: unique display names first,
   * then peer names.
   */
  unique() {
    const displayNames = [...this.#bearers].flatMap(([name, peers]) =>
      name && peers.size === 1 ? [[name, [...peers][0]]] : [],
    );
    return [...displayNames, ...[...this.#known.keys()].map((peer) => [peer, peer])] as [string, string][];
  }

  /** Records a name that another response has shown. */
  learn(peer: string, displayName: string | undefined = "") {
    const before = this.#known.get(peer)?.displayName;
    this.#drop(peer);
    this.#known.set(peer, { displayName, dueAt: Date.now() + KEPT_MS });
    this.#bearers.set(displayName, (this.#bearers.get(displayName) ?? new Set()).add(peer));
    if (this.#known.size > PEOPLE_MAX) this.#drop(this.#known.keys().next().value ?? "");
    if (before !== displayName) this.changed();
  }

  /** Notes that new names may have been missed. They are read again when they are next shown. */
  outdate() {
    const soon = Date.now() + OUTDATED_MS;
    for (const known of this.#known.values()) if (known.dueAt !== Infinity) known.dueAt = Math.min(known.dueAt, soon);
  }

  /** Reads these names unless they are known. */
  async load(peers: string[]) {
    const unknown = peers.filter((peer) => this.#known.get(peer)?.displayName === undefined);
    if (unknown.length > 0) await this.#read(unknown.slice(0, NAMES_PER_REQUEST));
  }

  /** Reads a person's profile. Returns nothing if the user cannot see it. */
  async profileOf(peer: string) {
    const profile = (await this.#http.profiles([peer])).peers.at(0);
    if (profile) this.learn(peer, profile.display_name);
    return profile;
  }

  /**
   * Finds people by the start of a word in their name, and sorts them by name. With a group, it finds only its members.
   */
  async search(prefix: string, { group, limit }: { group?: string; limit: number }) {
    const found = new Map<string, Person>();
    let after: string | undefined;
    for (let pages = 0; pages < SEARCH_PAGES_MAX && found.size < limit; pages++) {
      const page = await this.#http.searchPeers({ prefix: prefix || undefined, group, after, limit });
      for (const person of page.peers) found.set(person.peer, person);
      if (!page.cursor) break;
      after = page.cursor;
    }
    for (const { peer, display_name } of found.values()) this.learn(peer, display_name);
    const shown = this.sorted([...found.values()].slice(0, limit));
    const exact = prefix.toLowerCase();
    const offersExact = this.showsAccounts && !group && isName(exact) && !shown.some(({ peer }) => peer === exact);
    return offersExact ? [...shown, { peer: exact, display_name: "" }] : shown;
  }

  /** Returns people in the order of the names that are shown. */
  sorted<T extends { peer: string }>(people: T[]) {
    return people.toSorted((one, other) => this.nameOf(one.peer).localeCompare(this.nameOf(other.peer)));
  }

  #drop(peer: string) {
    const name = this.#known.get(peer)?.displayName ?? "";
    this.#known.delete(peer);
    if (this.#bearers.get(name)?.delete(peer) && this.#bearers.get(name)?.size === 0) this.#bearers.delete(name);
  }

  /** @param displayName the previous one */
  #want(peer: string, displayName: string | undefined) {
    this.#known.set(peer, { displayName, dueAt: Infinity });
    if (this.#wanted.add(peer).size > 1) return;
    setTimeout(() => {
      const peers = [...this.#wanted];
      this.#wanted.clear();
      while (peers.length > 0) void this.#read(peers.splice(0, NAMES_PER_REQUEST));
    });
  }

  async #read(peers: string[]) {
    try {
      const found = new Map(
        (await this.#http.profiles(peers)).peers.map((profile) => [profile.peer, profile.display_name]),
      );
      for (const peer of peers) this.learn(peer, found.get(peer) ?? this.#known.get(peer)?.displayName);
    } catch {
      for (const peer of peers) {
        this.#known.set(peer, { displayName: this.#known.get(peer)?.displayName, dueAt: Date.now() + RETRY_MS });
      }
      setTimeout(() => this.changed(), RETRY_MS + 100);
    }
  }
}
