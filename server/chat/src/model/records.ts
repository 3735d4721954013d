import { forget, Saved, savedKeys } from "@peerlink/ui/saved.ts";
import { Store } from "@peerlink/ui/store.ts";
import { createStore, delMany, getMany, keys, promisifyRequest } from "idb-keyval";

/** The kinds of record. Other keys with a user's prefix belong to the local storage alone. */
const KINDS = /^(draft|file|outbox|unsent)\./;
const BYTES_MAX = 64 << 20;
/** The local storage holds about five million characters, and blocks the page while it writes. */
const JOURNAL_BYTES_MAX = 200_000;
const LOAD_MS_MAX = 5_000;

/** New values by key. `false` deletes a record. */
type Batch = Map<string, object | false>;

const database = createStore("peerlink", "chat");
const local = <T>(key: string) => new Saved<T | undefined>("localStorage", key, undefined);
/** Exists from a user's first page until the user is forgotten. Without it, no tab writes. */
const permitOf = (prefix: string) => `${prefix}saving`;
const channelOf = (prefix: string) => new BroadcastChannel(`peerlink.${prefix}`);

/**
 * A user's unsent work. It is in memory, in IndexedDB, and the same in every tab.
 *
 * A page can end before the database has committed a write. A small write therefore also goes into a journal in the
 * local storage, where it stays until then. The journal has the format in which version 0.8.0 saved everything.
 */
export class Records extends Store {
  readonly #prefix: string;
  readonly #permit: Saved<boolean | undefined>;
  readonly #records = new Map<string, { value: object; bytes: number }>();
  /** The keys of the records that would not survive a reload. */
  readonly #unsaved = new Set<string>();
  #batch: Batch = new Map();
  #hasDatabase = false;
  #isClosed = false;
  #channel: BroadcastChannel | undefined;

  /** Deletes everything with this prefix, and stops the tabs that write it. */
  static async forget(prefix: string) {
    savedKeys(prefix).forEach(forget);
    const channel = channelOf(prefix);
    channel.postMessage("forgotten");
    channel.close();
    // If this fails, the next page deletes them.
    await deleteWhere((key) => key.startsWith(prefix)).catch(() => {});
  }

  /** @param prefix of the user's keys; it ends with a slash */
  constructor(prefix: string) {
    super();
    this.#prefix = prefix;
    this.#permit = local(permitOf(prefix));
    this.#apply(this.#journal());
  }

  /** Reads the database, and follows the other tabs. Where the browser denies the database, the journal is all. */
  async load() {
    const heard: Batch[] = [];
    let isLoading = true;
    this.#channel = channelOf(this.#prefix);
    this.#channel.onmessage = ({ data }: MessageEvent<Batch | "forgotten">) => {
      if (data === "forgotten") this.#wipe();
      else if (isLoading) heard.push(data);
      else this.#apply(data);
      this.changed();
    };
    const stored = await this.#readInTime();
    const journal = this.#journal();
    isLoading = false;
    if (this.#isClosed) return;
    this.#permit.value = true;
    this.#hasDatabase = stored !== undefined;
    this.#records.clear();
    for (const batch of [stored ?? new Map(), ...heard, journal]) this.#apply(batch);
    if (stored && journal.size > 0) void this.#commit(journal);
  }

  get isUnsaved() {
    return this.#unsaved.size > 0;
  }

  get<T>(key: string) {
    return this.#records.get(key)?.value as T | undefined;
  }

  /** Returns the records whose keys start like this, in the order of their keys. */
  list<T>(start: string) {
    const found = [...this.#records.keys()].filter((key) => key.startsWith(start));
    return found.sort().map((key) => ({ key, value: this.get(key) as T }));
  }

  hasRoomFor(bytes: number) {
    return [...this.#records.values()].reduce((sum, record) => sum + record.bytes, bytes) <= BYTES_MAX;
  }

  /** The writes of one task are saved together or not at all. Listeners learn only of other tabs' writes. */
  set(key: string, value: object | false) {
    if (this.#batch.size === 0) queueMicrotask(() => this.#flush());
    this.#batch.set(key, value);
    this.#apply(new Map([[key, value]]));
  }

  close() {
    this.#flush();
    this.#isClosed = true;
    this.#channel?.close();
  }

  #apply(batch: Batch) {
    for (const [key, value] of batch) {
      if (value) this.#records.set(key, { value, bytes: sizeOf(value) });
      else this.#records.delete(key);
    }
  }

  #wipe() {
    this.#batch.clear();
    this.#records.clear();
    this.close();
  }

  #flush() {
    const batch = this.#batch;
    this.#batch = new Map();
    if (batch.size === 0 || this.#isClosed || (this.#channel && !this.#permit.value)) return;
    this.#channel?.postMessage(batch);
    const isJournaled = this.#writeJournal(batch);
    if (this.#hasDatabase) void this.#commit(batch).then((isDone) => this.#note(batch, isDone || isJournaled));
    else this.#note(batch, isJournaled);
  }

  #note(batch: Batch, isSaved: boolean) {
    const wasUnsaved = this.isUnsaved;
    for (const key of batch.keys()) {
      if (isSaved || !this.#records.has(key)) this.#unsaved.delete(key);
      else this.#unsaved.add(key);
    }
    if (wasUnsaved !== this.isUnsaved) this.changed();
  }

  #journal(): Batch {
    const names = savedKeys(this.#prefix).map((key) => key.slice(this.#prefix.length));
    return new Map(names.filter((key) => KINDS.test(key)).map((key) => [key, this.#journaled(key) ?? false]));
  }

  #journaled(key: string) {
    return local<object | false>(this.#prefix + key).value;
  }

  /** Returns whether the journal has the batch. */
  #writeJournal(batch: Batch) {
    const bytes = [...batch.keys()].reduce((sum, key) => sum + (this.#records.get(key)?.bytes ?? 0), 0);
    const hasFile = [...batch].some(([key, value]) => value && key.startsWith("file."));
    if (hasFile || (this.#hasDatabase && bytes > JOURNAL_BYTES_MAX)) return false;
    for (const [key, value] of batch) {
      local(this.#prefix + key).value = value || (this.#hasDatabase ? false : undefined);
    }
    return [...batch].every(([key, value]) => !value || this.#journaled(key));
  }

  /** Returns whether the database has the batch. */
  async #commit(batch: Batch) {
    const entryOf = (key: string) => JSON.stringify(this.#journaled(key));
    const entries = new Map([...batch.keys()].map((key) => [key, entryOf(key)]));
    try {
      await database("readwrite", (store) => {
        for (const [key, value] of this.#permit.value ? batch : []) {
          if (value) store.put(value, this.#prefix + key);
          else store.delete(this.#prefix + key);
        }
        return promisifyRequest(store.transaction);
      });
    } catch {
      return false;
    }
    for (const [key, entry] of entries) if (entryOf(key) === entry) forget(this.#prefix + key);
    return true;
  }

  /** A browser can leave a request to its database unanswered, and the chat must still open. */
  async #readInTime() {
    const { promise: timeout, resolve } = Promise.withResolvers<undefined>();
    const timer = setTimeout(resolve, LOAD_MS_MAX);
    const stored = await Promise.race([this.#read().catch(() => undefined), timeout]);
    clearTimeout(timer);
    return stored;
  }

  async #read(): Promise<Batch> {
    const kept = await deleteWhere((key) => !local(permitOf(key.slice(0, key.indexOf("/") + 1))).value);
    const own = kept.filter((key) => key.startsWith(this.#prefix));
    const values = await getMany<object | undefined>(own, database);
    return new Map(own.map((key, index) => [key.slice(this.#prefix.length), values[index] ?? false]));
  }
}

/** Returns the remaining keys. */
async function deleteWhere(isUnwanted: (key: string) => boolean) {
  const all = await keys<string>(database);
  const unwanted = all.filter(isUnwanted);
  if (unwanted.length > 0) await delMany(unwanted, database);
  return all.filter((key) => !unwanted.includes(key));
}

function sizeOf(value: unknown): number {
  if (typeof value === "string" || value instanceof Uint8Array) return value.length;
  if (typeof value !== "object" || !value) return 8;
  return Object.values(value).reduce((sum: number, each) => sum + sizeOf(each), 0);
}

let lastOrder = 0;

/** Returns a number that is higher than the earlier ones, also those of earlier pages. */
export function nextOrder() {
  lastOrder = Math.max(lastOrder + 1, Date.now());
  return lastOrder;
}
