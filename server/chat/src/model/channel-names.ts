import { Store } from "@peerlink/ui/store.ts";
import { otherPerson } from "./attention.ts";
import { publicChannels } from "./channels.ts";
import { comparable, hasWordStarting, type Named } from "./mentions.ts";
import type { ChatSession } from "./session.ts";

/** No signal reports a new public channel. */
const KEPT_MS = 5 * 60_000;

const stores = new WeakMap<ChatSession, ChannelNames>();

export function channelNamesOf(session: ChatSession) {
  const store = stores.get(session) ?? new ChannelNames(session);
  stores.set(session, store);
  return store;
}

/** The channels that "#" can name for a user: the user's own, and the public ones, which are read when needed. */
class ChannelNames extends Store {
  readonly #session: ChatSession;
  #public: Named[] = [];
  #dueAt = 0;

  constructor(session: ChatSession) {
    super();
    this.#session = session;
    let own = "";
    session.conversations.subscribe(() => {
      const before = own;
      own = this.#own().sort().join();
      if (own !== before) this.changed();
    });
  }

  /** Returns the channels whose titles may follow a hash sign in this text. */
  in(text: string) {
    const searched = comparable(text);
    const isNamed = ([title]: Named) => searched.includes(`#${comparable(title)}`);
    const own = this.#own().filter(isNamed);
    if ((text.match(/(?<![\p{L}\p{N}/])#\p{L}/gu)?.length ?? 0) > own.length) this.#load();
    return [...own, ...this.#public.filter(isNamed)];
  }

  /** Returns the channels that have a word with this start, the user's own first. */
  search(prefix: string) {
    this.#load();
    const all = new Map([...this.#own(), ...this.#public].map((channel) => [channel[1], channel]));
    return [...all.values()].filter(([title]) => hasWordStarting(title, prefix));
  }

  #own() {
    const groups = this.#session.conversations.items.filter((room) => room.group && !otherPerson(room));
    return groups.map(({ name, displayName }): Named => [displayName ?? name, name]);
  }

  #load() {
    if (Date.now() < this.#dueAt || !this.#session.connected) return;
    this.#dueAt = Date.now() + KEPT_MS;
    publicChannels(this.#session).then(
      (channels) => {
        this.#public = channels.map(({ group, title }) => [title || group, group]);
        this.changed();
      },
      // Until the next attempt, only the user's own channels are links.
      () => {},
    );
  }
}
