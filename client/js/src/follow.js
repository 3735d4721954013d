import { isTransient, PeerLinkError } from "./errors.js";
import { parseId } from "./messages.js";
import { backoff, sleep } from "./time.js";

/** @import { FeedEntry, FeedPage, GroupInfo, HistoryPage, Member, StoredMessage } from "./results.js" */

/**
 * Something that happened in a managed group. An event can be reported again, so make its handling idempotent.
 * - `message`: the group's next message, in its current form. `changed`: a reported message was edited, retracted, reacted to or replied to.
 * - `group`: the group is new to this follower, or its settings or members changed. `deleted`: the group was deleted.
 * - `reset`: drop the copies of the messages above the sequence `after`. Those that the routers still store are reported again.
 * - `gap`: these messages were trimmed before the follower read them.
 * @typedef {{group: string} & ({type: "message" | "changed", sequence: number, message: StoredMessage}
 *     | {type: "group", info: GroupInfo, members: Member[]} | {type: "deleted"} | {type: "reset", after: number}
 *     | {type: "gap", first: number, last: number})} FollowEvent
 */

/**
 * Holds the position of one follower, as a `Map` or a `FileStore` does. Its methods may return promises. It may lose its latest writes,
 * which only repeats events. It must not keep a write and lose an earlier one, because that can lose events.
 * @typedef {object} FollowStore
 * @property {(key: string) => string | null | undefined | Promise<string | null | undefined>} get
 * @property {(key: string, value: string) => unknown} set
 * @property {() => Iterable<string> | Promise<Iterable<string>>} keys
 */

/**
 * @typedef {object} FollowOptions
 * @property {AbortSignal} [signal] ends the follower once a running call of the handler has finished
 * @property {boolean} [untilCaughtUp] ends the follower once it has reported everything that happened before the call. An outage then
 *     rejects the promise.
 * @property {(error: PeerLinkError) => void} [onRetry] gets each temporary error that the follower waits out
 */

/** @typedef {{last: number, revision: string, settings: string, saved: string}} Position what the handler knows of a group */

/** No group has a "~" in its name. */
const CURSOR_KEY = "~feed";
const NONE = "-";
const PAGE = 1_000;
const WAIT_MS = 25_000;
const GRACE_MS = 15_000;
/** A read gets these if the group or the grant has ended since the feed listed the group. */
const OUTDATED = ["UNKNOWN_NAME", "UNKNOWN_CONVERSATION", "NOT_A_MEMBER"];
const OUTDATED_ENTRIES_MAX = 3;
const STOPPED = Symbol("stopped");

/**
 * Turns the feed into events. It compares each entry with the group's saved position, and reads only what differs. A position is saved after
 * its events, and the feed's cursor after the positions of its page, so a crash only repeats events.
 */
export class Follower {
  #http;
  #feedPath;
  #store;
  #handler;
  #options;
  #inHandler = false;

  /**
   * @param {import("./http.js").HttpApi} http
   * @param {string} feedPath
   * @param {FollowStore} store
   * @param {(event: FollowEvent) => unknown} handler
   * @param {FollowOptions} options
   */
  constructor(http, feedPath, store, handler, options) {
    if (typeof handler !== "function" || /Generator/.test(handler.constructor.name)) throw new TypeError("the handler must be a function, and not a generator");
    this.#http = http;
    this.#feedPath = feedPath;
    this.#store = store;
    this.#handler = handler;
    this.#options = options;
  }

  async run() {
    try {
      await this.#readFeed();
    } catch (error) {
      if (error !== STOPPED) throw error;
    }
  }

  async #readFeed() {
    const { untilCaughtUp } = this.#options;
    let cursor = (await this.#store.get(CURSOR_KEY)) ?? NONE;
    // A saved cursor can lie in the initial list of groups. The changes since that list began follow its last page.
    /** @type {"resuming" | "reading" | "caught up"} */
    let phase = cursor === NONE ? "reading" : "resuming";
    while (!untilCaughtUp || phase !== "caught up") {
      const query = { after: cursor === NONE ? undefined : cursor, limit: PAGE, wait: untilCaughtUp ? undefined : `${WAIT_MS}ms` };
      /** @type {FeedPage | undefined} */
      const page = await unless("CLUSTER_CHANGED", this.#read(this.#feedPath, query, WAIT_MS + GRACE_MS));
      if (page) {
        for (const entry of page.groups) await this.#report(entry);
      } else {
        // After a restore, the feed does not list the groups that are gone.
        for (const group of [...(await this.#store.keys())]) if (group !== CURSOR_KEY) await this.#report(await this.#entry(group));
      }
      if (page?.cursor !== cursor) await this.#store.set(CURSOR_KEY, page?.cursor ?? NONE);
      cursor = page?.cursor ?? NONE;
      if (!page) phase = "reading";
      else if (!page.more) phase = phase === "resuming" ? "reading" : "caught up";
    }
  }

  /** @param {string} group */
  async #entry(group) {
    /** @type {FeedPage} */
    const page = await this.#read(this.#feedPath, { group });
    return page.groups[0];
  }

  /** @param {FeedEntry} entry */
  async #report(entry) {
    const { group } = entry;
    const saved = (await this.#store.get(group)) ?? `0 ${NONE} ${NONE}`;
    if (!/^\d+ \S+ \S+$/.test(saved)) throw new TypeError(`the store's value for ${group} is not a follower's position`);
    const [last, revision, settings] = saved.split(" ");
    const position = { last: Number(last), revision, settings, saved };
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#advance(entry, position);
      } catch (error) {
        if (this.#inHandler || !(error instanceof PeerLinkError && OUTDATED.includes(error.code)) || attempt === OUTDATED_ENTRIES_MAX) throw error;
      } finally {
        await this.#save(group, position);
      }
      entry = await this.#entry(group);
    }
  }

  /**
   * @param {string} group
   * @param {Position} position
   */
  async #save(group, position) {
    const text = `${position.last} ${position.revision} ${position.settings}`;
    if (text !== position.saved) await this.#store.set(group, text);
    position.saved = text;
  }

  /**
   * @param {FeedEntry} entry
   * @param {Position} position
   */
  async #advance(entry, position) {
    const { group } = entry;
    if (position.settings !== entry.settings_revision) {
      // The handler may keep the group before the position is saved, so a restore must find the key.
      position.settings = "?";
      await this.#save(group, position);
      await this.#emit(entry.deleted ? { type: "deleted", group } : await this.#describe(group));
      position.settings = entry.settings_revision;
    }
    const hasCopies = position.last > 0 || position.revision !== NONE;
    if (hasCopies && (entry.history_deleted || !(await this.#reportChanges(entry, position)))) {
      const after = entry.history_deleted ? 0 : Math.min(position.last, entry.trimmed_up_to);
      await this.#emit({ type: "reset", group, after });
      Object.assign(position, { last: after, revision: NONE });
    }
    if (!entry.history_deleted) await this.#reportMessages(entry, position);
  }

  /**
   * @param {string} group
   * @returns {Promise<FollowEvent>}
   */
  async #describe(group) {
    /** @type {GroupInfo} */
    const info = await this.#read(`/v1/groups/${group}`, {});
    /** @type {Member[]} */
    const members = [];
    for (let more = info.members > 0; more; ) {
      /** @type {{members: Member[], more: boolean}} */
      const page = await this.#read(`/v1/groups/${group}/members`, { after: members.at(-1)?.peer, limit: PAGE });
      members.push(...page.members);
      more = page.more;
    }
    return { type: "group", group, info, members };
  }

  /**
   * Returns false if the routers cannot list the changes.
   * @param {FeedEntry} entry
   * @param {Position} position
   */
  async #reportChanges({ group, revision }, position) {
    for (let more = position.revision !== NONE && position.revision !== revision; more; ) {
      /** @type {HistoryPage | undefined} */
      const page = await unless("REVISION_EXPIRED", this.#read(`/v1/conversations/${group}/changes`, { since: position.revision, limit: PAGE }));
      if (!page?.revision) return false;
      for (const message of page.messages) {
        const { sequence } = parseId(message.id);
        // A later message is read afterwards, in a form that is at least as new.
        if (sequence <= position.last) await this.#emit({ type: "changed", group, sequence, message });
      }
      position.revision = page.revision;
      await this.#save(group, position);
      more = page.more;
    }
    return true;
  }

  /**
   * @param {FeedEntry} entry
   * @param {Position} position
   */
  async #reportMessages({ group, last, revision }, position) {
    const skipTo = async (/** @type {number} */ sequence) => {
      if (sequence <= position.last) return;
      await this.#emit({ type: "gap", group, first: position.last + 1, last: sequence });
      position.last = sequence;
    };
    while (position.last < last) {
      if (position.revision === NONE) position.revision = revision;
      await this.#save(group, position);
      /** @type {HistoryPage} */
      const page = await this.#read(`/v1/conversations/${group}/messages`, { after: position.last, limit: PAGE });
      for (const message of page.messages) {
        const { sequence } = parseId(message.id);
        await skipTo(sequence - 1);
        await this.#emit({ type: "message", group, sequence, message });
        position.last = sequence;
      }
      if (!page.more) await skipTo(last);
    }
  }

  /** @param {FollowEvent} event */
  async #emit(event) {
    this.#inHandler = true;
    await this.#retrying(async () => this.#handler(event));
    this.#inHandler = false;
  }

  /**
   * @template T
   * @param {string} path
   * @param {Record<string, string | number | undefined>} query
   * @param {number} [timeoutMs]
   * @returns {Promise<T>}
   */
  #read(path, query, timeoutMs) {
    const { signal } = this.#options;
    return this.#retrying(() => this.#http.request("GET", path, { query, timeoutMs, signal }).catch((error) => Promise.reject(signal?.aborted ? STOPPED : error)));
  }

  /**
   * Repeats a call after a temporary error.
   * @template T
   * @param {() => Promise<T>} call
   */
  async #retrying(call) {
    const { signal, untilCaughtUp, onRetry } = this.#options;
    for (let failures = 0; !signal?.aborted; failures++) {
      try {
        return await call();
      } catch (error) {
        if (!(error instanceof PeerLinkError) || !isTransient(error) || (untilCaughtUp && error.category !== "LIMITED")) throw error;
        onRetry?.(error);
        await sleep(error.retryAfterMs ?? backoff(failures, 50, 5_000), signal);
      }
    }
    throw STOPPED;
  }
}

/**
 * Resolves to undefined if the request fails with this code.
 * @template T
 * @param {string} code
 * @param {Promise<T>} request
 */
function unless(code, request) {
  return request.catch((error) => (error?.code === code ? undefined : Promise.reject(error)));
}
