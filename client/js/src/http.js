import { BackEnd } from "./back-end.js";
import { Blocks } from "./blocks.js";
import { labelledUtf8 } from "./charset.js";
import { Credentials } from "./credentials.js";
import { outcomeUnknown, PeerLinkError, unavailable } from "./errors.js";
import { createOrJoin, ManagedGroup } from "./membership.js";
import { parseId, sendRequest, toBase64, withCancellation } from "./messages.js";
import { Notifications } from "./notifications.js";
import { checkedSegment, limitsOf, reportUnknownOptions, retentionOf, urlsOf } from "./options.js";
import { bytesOf, ForeignResponse, resultOf } from "./responses.js";
import { SignIns } from "./sign-ins.js";
import { Tokens } from "./tokens.js";
import { reportUnknown } from "./unknown-options.js";
import { Webhook } from "./webhooks.js";

/**
 * @import { AddedMembers, Conversation, GroupInfo, HistoryPage, Identity, Member, Profile, QueueInfo, Role, Schedule, SearchPage, Status,
 *     StoredMessage } from "./results.js"
 */

/** @typedef {{after?: string, limit?: number}} Page */

/**
 * @typedef {object} GroupSettings
 * @property {boolean} [private] only invited or added peers can join
 * @property {"joined" | "shared"} [history] with `shared`, members can read messages from before they joined
 * @property {boolean} [announcements] joiners are readers, and only admins and owners see the members and their states
 * @property {string} [title] up to 100 characters; empty for none
 * @property {string} [topic] up to 250 characters; empty for none
 * @property {number | "default"} [retentionMs] how long delivered messages are kept
 */

/**
 * With `channel`, the group's messages have no recipients, and its history is always shared. A group keeps its kind.
 * @typedef {GroupSettings & {channel?: boolean}} NewGroupSettings
 */

/**
 * @typedef {object} HistoryQuery
 * @property {number} [before]
 * @property {number} [after]
 * @property {number} [limit]
 * @property {boolean} [states] counts the recipients of this peer's messages
 * @property {string} [idempotency_key] returns only the message that this peer sent with that key
 * @property {number | "none"} [thread] returns only the replies to the root with this sequence, or only the messages that are not replies
 * @property {"me"} [mentions] returns only the messages that mention this peer or reply to its messages
 * @property {number} [max_body] omits each body that has more bytes and is neither text nor JSON. The message then has `omitted_bytes`.
 */

/** @typedef {{conversation: string, schedule: string}} ScheduleKey a result of `client.schedule`, a listed schedule or a notice */

/**
 * @typedef {object} RequestOptions
 * @property {Record<string, string | number | boolean | undefined>} [query]
 * @property {unknown} [json]
 * @property {string | Uint8Array} [body] a raw body instead of `json`
 * @property {Record<string, string>} [headers]
 * @property {number} [timeoutMs] how long each router may go without sending a part of its response
 * @property {(textSoFar: string) => void} [onProgress] called while the response arrives
 * @property {AbortSignal} [signal] ends the request with the code CLOSED
 * @property {boolean} [bytes] returns a successful response as a `Uint8Array`
 */

/** An upload shows no progress, so it gets the time that it needs at 32 kbit/s. */
const UPLOAD_BYTES_PER_MS = 4;
const TIMER_MAX_MS = 2 ** 31 - 1;
/** The only POST that changes nothing, so another router can repeat it. */
const SEARCH_PATH = "/v1/search";

/** After these errors, the request goes to the next router. */
const NOT_EXECUTED = ["NOT_LEADER", "SHUTTING_DOWN"];
/** After these errors, the caller's next request does. */
const ROUTER_IN_TROUBLE = ["OUTCOME_UNKNOWN", "OVERLOADED", "STORAGE_LOW"];
const segment = encodeURIComponent;

/** The HTTP API, without a session. Methods return the JSON of the response. */
export class HttpApi {
  #urls;
  #credentials;
  #fetch;
  #timeoutMs;
  #preferred = 0;
  /** @type {string | undefined} */
  #name;
  /** @type {boolean | undefined} `listed` in the last result of `profile()` */
  #listed;

  /**
   * @param {import("./options.js").Options} options
   * @param {Credentials} [credentials]
   */
  constructor(options, credentials) {
    if (!credentials) reportUnknownOptions("HttpApi", options);
    this.#urls = urlsOf(options);
    this.#credentials = credentials ?? new Credentials(options.token, limitsOf(options));
    this.#fetch = (options.fetch ?? globalThis.fetch).bind(globalThis);
    this.#timeoutMs = limitsOf(options).requestTimeoutMs;
    /**
     * This peer's own webhook.
     * @readonly
     * @type {Webhook}
     */
    this.webhook = new Webhook(this, "/v1/me/webhook");
    /**
     * @readonly
     * @type {Tokens}
     */
    this.tokens = new Tokens(this);
    /**
     * @readonly
     * @type {SignIns}
     */
    this.signIns = new SignIns(this);
    /**
     * @readonly
     * @type {Notifications}
     */
    this.notifications = new Notifications(this);
    /**
     * @readonly
     * @type {Blocks}
     */
    this.blocks = new Blocks(this);
  }

  /**
   * Returns the operations of an issuer's back end.
   * @param {string} issuer its name in the routers' `access.issuers`
   * @returns {BackEnd}
   */
  backEnd(issuer) {
    return new BackEnd(this, issuer);
  }

  /**
   * Repeats the request once if its response is lost.
   * @param {string} name
   * @param {{invite?: string, idempotencyKey?: string}} [options] the key must be random and secret; the default is a new one
   * @returns {Promise<{name: string, token: string}>}
   */
  register(name, { invite, idempotencyKey = crypto.getRandomValues(new Uint32Array(6)).join(""), ...unknown } = {}) {
    reportUnknown("register", unknown);
    const attempt = () => this.request("POST", "/v1/peers", { json: { name, invite }, headers: { "Idempotency-Key": idempotencyKey } });
    return attempt().catch((first) => {
      if (first.code !== "OUTCOME_UNKNOWN") throw first;
      // A failed repeat proves nothing about the first attempt.
      return attempt().catch(() => Promise.reject(first));
    });
  }

  /** @returns {Promise<Identity>} */
  async me() {
    const me = await this.request("GET", "/v1/me");
    this.#name = me.name;
    return me;
  }

  /**
   * Sends a message without a session. A back end sends as a user with an `HttpApi` that has the user's JWT. With an `idempotencyKey`, the
   * call is safe to repeat.
   * @param {string} to a peer, a group or a queue
   * @param {string | Uint8Array} content
   * @param {import("./messages.js").SendOptions} [options]
   * @returns {Promise<{id: string, to: string, recipients: number}>}
   */
  async send(to, content, options = {}) {
    const { send } = sendRequest(to, content, options).request;
    const headers = Object.fromEntries(send.headers.map(({ name, value }) => [`PeerLink-Header-${name}`, atob(toBase64(new TextEncoder().encode(value)))]));
    headers["Content-Type"] = send.content_type || "text/plain; charset=utf-8";
    if (send.idempotency_key) headers["Idempotency-Key"] = send.idempotency_key;
    const query = { ttl: send.ttl_ms && `${send.ttl_ms}ms`, in_reply_to: send.in_reply_to, receipts: send.no_receipts ? "none" : undefined, order_key: send.order_key };
    const labels = { thread: send.thread, mentions: send.mentions?.join(",") };
    return this.request("POST", `/v1/conversations/${checkedSegment("to", to)}/messages`, { query: { ...query, ...labels }, headers, body: content });
  }

  /**
   * Reads one page. With `thread` or `mentions`, a page can be empty although it has `more`; pass its `next` as `before` or `after`.
   * @param {string} name a peer or a group
   * @param {HistoryQuery} [page]
   * @returns {Promise<HistoryPage>}
   */
  history(name, page) {
    return this.request("GET", `/v1/conversations/${segment(name)}/messages`, { query: page });
  }

  /**
   * @param {string} id a message id
   * @param {{states?: boolean, max_body?: number}} [query]
   * @returns {Promise<StoredMessage>}
   */
  async message(id, query) {
    return this.request("GET", messagePath(id), { query });
  }

  /**
   * Downloads a message's body, such as one that `max_body` has omitted. Rejects with UNKNOWN_MESSAGE after a retraction.
   * @param {string} id a message id
   * @param {{signal?: AbortSignal}} [options]
   * @returns {Promise<Uint8Array<ArrayBuffer>>}
   */
  async body(id, { signal, ...unknown } = {}) {
    reportUnknown("body", unknown);
    return this.request("GET", `${messagePath(id)}/body`, { bytes: true, signal });
  }

  /**
   * Lists the messages that were retracted, edited, reacted to or replied to, in their current form. After REVISION_EXPIRED, reload the history.
   * @param {string} name a peer or a group
   * @param {string} since the revision of the first history page, or of the last result of this method
   * @param {{limit?: number, max_body?: number}} [page]
   * @returns {Promise<HistoryPage>}
   */
  changes(name, since, page) {
    return this.request("GET", `/v1/conversations/${segment(name)}/changes`, { query: { ...page, since } });
  }

  /**
   * Finds text messages in this peer's history, newest first. A page ends after about 250 ms, so it can be short or empty although it has
   * `more`. Repeat the call with its `cursor` and the same query, conversations and sender. Safe to repeat.
   * @param {string} query terms that must all occur: words, phrases in double quotes, and prefixes such as `data*`
   * @param {{conversations?: string[], sender?: string, cursor?: string | null, limit?: number, signal?: AbortSignal}} [options] by default,
   *     the search covers the 1,000 most recently active conversations. `signal` also ends the search on the router.
   * @returns {Promise<SearchPage>}
   */
  searchMessages(query, options = {}) {
    const { conversations, sender, cursor, limit, signal, ...unknown } = options;
    reportUnknown("http.searchMessages", unknown);
    return this.request("POST", SEARCH_PATH, { json: { query, conversations, sender, cursor, limit }, signal });
  }

  /**
   * Replaces the body of this peer's message. Safe to repeat.
   * @param {string} id a message id
   * @param {string | Uint8Array} content
   * @param {{contentType?: string, version?: number, abortStream?: boolean}} [options] by default, the message keeps its type. The routers
   *     ignore an edit whose `version` is not above the message's, so a late request cannot undo a newer edit. `abortStream` ends an open
   *     stream as aborted with its stored text, and ignores the content.
   * @returns {Promise<{id: string, edited_at: string | null, version?: number, ignored?: boolean}>}
   */
  async edit(id, content, { contentType, version, abortStream, ...unknown } = {}) {
    reportUnknown("edit", unknown);
    const isText = typeof content === "string";
    if (!isText && !(content instanceof Uint8Array)) throw new TypeError("the content must be a string or a Uint8Array");
    // fetch would label a string as text/plain.
    const body = isText ? new TextEncoder().encode(content) : content;
    const query = { version, abort_stream: abortStream || undefined };
    const patch = (/** @type {string} */ type) => this.request("PATCH", messagePath(id), { query, body, headers: type ? { "Content-Type": type } : {} });
    if (contentType !== undefined) return patch(isText ? labelledUtf8(contentType) : contentType);
    // A text type cannot describe bytes that are not text.
    return patch("").catch((error) => (error.code === "BAD_CONTENT_TYPE" && !isText ? patch("application/octet-stream") : Promise.reject(error)));
  }

  /**
   * Adds this peer's reaction. Safe to repeat.
   * @param {string} id a message id
   * @param {string} key 1 to 64 bytes without spaces, such as an emoji
   * @returns {Promise<void>}
   */
  async react(id, key) {
    return this.request("PUT", reactionPath(id, key));
  }

  /**
   * @param {string} id a message id
   * @param {string} key
   * @param {{all?: boolean}} [options] `all` removes every peer's reaction with this key, which a group's owners and admins may do
   * @returns {Promise<void>}
   */
  async unreact(id, key, { all = false, ...unknown } = {}) {
    reportUnknown("unreact", unknown);
    return this.request("DELETE", reactionPath(id, key) + (all ? "?all=true" : ""));
  }

  /**
   * Stops the posts of `notify` webhooks for a conversation.
   * @param {string} name a peer or a group
   * @param {{until?: Date, except?: "mentions"}} [options] by default the mute does not end. With `except`, mentions and replies to this
   *     peer's messages still notify.
   * @returns {Promise<void>}
   */
  async mute(name, { until, except, ...unknown } = {}) {
    reportUnknown("mute", unknown);
    return this.request("PUT", `/v1/conversations/${segment(name)}/mute`, { json: { until: until?.toISOString(), except } });
  }

  /**
   * @param {string} name
   * @returns {Promise<void>}
   */
  unmute(name) {
    return this.request("DELETE", `/v1/conversations/${segment(name)}/mute`);
  }

  /**
   * @param {string} id a message id
   * @param {Page} [page]
   * @returns {Promise<Status>}
   */
  async status(id, page) {
    const { conversation, sequence } = parseId(id);
    const self = this.#name ?? (await this.me()).name;
    const [first, second] = conversation.split("~");
    if (second !== undefined && first !== self && second !== self) {
      throw new PeerLinkError("UNKNOWN_MESSAGE", `${self} is not a participant of ${conversation}`, { hint: "check the message id" });
    }
    const name = first === self ? (second ?? first) : first;
    /** @type {Status} */
    const status = await this.request("GET", `/v1/conversations/${segment(name)}/messages/${sequence}/status`, { query: page });
    return { ...status, recipients: status.recipients.map(withCancellation), ...(status.job && { job: withCancellation(status.job) }) };
  }

  /**
   * Cancels a message, a request or a job for the recipients that have not confirmed it. Safe to repeat.
   * @param {string} id a message id
   * @returns {Promise<Status>} shows for whom the cancellation came in time
   */
  async cancel(id) {
    return this.request("POST", `${messagePath(id)}/cancel`);
  }

  /**
   * Cancels a message, removes its body and headers, and notifies the participants. Safe to repeat.
   * @param {string} id a message id
   * @returns {Promise<Status>}
   */
  async retract(id) {
    return this.request("DELETE", messagePath(id));
  }

  /**
   * Lists this peer's pending schedules by conversation and due time, or its failed ones by id.
   * @param {Page & {to?: string, state?: "scheduled" | "failed"}} [query] `to` selects one conversation, and `after` is the previous page's `cursor`
   * @returns {Promise<{scheduled: Schedule[], more: boolean, cursor?: string}>}
   */
  schedules({ to, ...page } = {}) {
    return this.request("GET", to === undefined ? "/v1/scheduled" : `/v1/conversations/${segment(to)}/scheduled`, { query: page });
  }

  /**
   * @param {ScheduleKey} key
   * @returns {Promise<Schedule>}
   */
  scheduleStatus(key) {
    return this.request("GET", schedulePath(key));
  }

  /**
   * Rejects with ALREADY_SENT if it comes too late, and `error.outcome.id` is then the message's id. Safe to repeat.
   * @param {ScheduleKey} key
   * @returns {Promise<Schedule>}
   */
  cancelSchedule(key) {
    return this.request("DELETE", schedulePath(key));
  }

  /**
   * Erases this peer for good, which ends its credentials and sessions.
   * @param {string} confirm the peer's own name, which guards against a call with the wrong token
   * @returns {Promise<{peer: string, state: "HIDDEN" | "DELETED" | "PURGED"}>}
   */
  eraseSelf(confirm) {
    return this.request("DELETE", "/v1/me", { query: { confirm } });
  }

  /**
   * @param {Page} [page]
   * @returns {Promise<{groups: {group: string}[], more: boolean}>}
   */
  groups(page) {
    return this.request("GET", "/v1/groups", { query: page });
  }

  /**
   * @param {string} name
   * @param {NewGroupSettings} [options]
   * @returns {Promise<{group: string}>}
   */
  createGroup(name, options) {
    return this.request("POST", "/v1/groups", { json: { name, ...groupJson({ ...options }) } });
  }

  /**
   * Creates the group, or joins it if it exists. An existing group keeps its settings.
   * @param {string} name
   * @param {NewGroupSettings} [options]
   * @returns {Promise<void>}
   */
  ensureGroup(name, options) {
    return createOrJoin(() => this.createGroup(name, options), () => this.joinGroup(name));
  }

  /**
   * @param {string} name a group or a queue
   * @returns {ManagedGroup}
   */
  manage(name) {
    return new ManagedGroup(this, name);
  }

  /**
   * Lists this peer's invitations. `joinGroup` accepts one, and `leaveGroup` declines it.
   * @param {Page} [page]
   * @returns {Promise<{invitations: import("./results.js").Invitation[], more: boolean}>}
   */
  invitations(page) {
    return this.request("GET", "/v1/invitations", { query: page });
  }

  /**
   * Describes a public group or one of this peer's groups.
   * @param {string} group
   * @returns {Promise<GroupInfo>}
   */
  group(group) {
    return this.request("GET", `/v1/groups/${segment(group)}`);
  }

  /**
   * Changes the given settings. Switching to a shared history shares only later messages. Safe to repeat.
   * @param {string} group
   * @param {GroupSettings} settings
   * @returns {Promise<GroupInfo>}
   */
  updateGroup(group, settings) {
    return this.request("PATCH", `/v1/groups/${segment(group)}`, { json: groupJson({ ...settings }) });
  }

  /**
   * Lists the public groups that this peer has joined or can join. A page before the last can be short or empty.
   * @param {Page & {order?: "name" | "members"}} [page] `after` is the previous page's `cursor`. "members" lists the largest groups first.
   * @returns {Promise<{groups: GroupInfo[], more: boolean, cursor?: string}>}
   */
  publicGroups(page) {
    return this.request("GET", "/v1/groups", { query: { ...page, public: true } });
  }

  /**
   * Lets a back end add up to 1,000 of its issuer's users to a group that it administers. Members keep their roles. Safe to repeat.
   * @param {string} group
   * @param {string[]} names peer names, as `putUser` returns them
   * @param {{role?: Role}} [options] the default is the role of a peer that joins
   * @returns {Promise<AddedMembers>}
   */
  addMembers(group, names, options) {
    return this.request("POST", `/v1/groups/${segment(group)}/members`, { json: { names, ...options } });
  }

  /**
   * @param {string} group
   * @returns {Promise<void>}
   */
  joinGroup(group) {
    return this.request("POST", `/v1/groups/${segment(group)}/join`);
  }

  /**
   * @param {string} group
   * @returns {Promise<void>}
   */
  leaveGroup(group) {
    return this.request("POST", `/v1/groups/${segment(group)}/leave`);
  }

  /**
   * @param {string} group
   * @param {Page} [page]
   * @returns {Promise<{members: Member[], more: boolean}>}
   */
  members(group, page) {
    return this.request("GET", `/v1/groups/${segment(group)}/members`, { query: page });
  }

  /**
   * @param {Page} [page]
   * @returns {Promise<{queues: QueueInfo[], more: boolean}>}
   */
  queues(page) {
    return this.request("GET", "/v1/queues", { query: page });
  }

  /**
   * Lists conversations with their last message and unread count, most recently active first.
   * @param {Page & {max_body?: number, threads?: "apart"}} [page] `after` is the previous page's `cursor`.
   *     With `threads`, the counts omit all replies.
   * @returns {Promise<{conversations: Conversation[], more: boolean, cursor?: string}>}
   */
  conversations(page) {
    return this.request("GET", "/v1/conversations", { query: page });
  }

  /**
   * Lists the threads that this peer follows, unread ones first. A page before the last can be short or empty.
   * @param {Page & {max_body?: number}} [page] `after` is the previous page's `cursor`
   * @returns {Promise<{threads: import("./results.js").ThreadInfo[], more: boolean, cursor?: string}>}
   */
  threads(page) {
    return this.request("GET", "/v1/threads", { query: page });
  }

  /**
   * @param {string} id of a thread's root or of a reply
   * @param {{max_body?: number}} [query]
   * @returns {Promise<import("./results.js").ThreadInfo>}
   */
  async thread(id, query) {
    return this.request("GET", threadPath(id), { query });
  }

  /**
   * Follows a thread. Its existing replies count as read.
   * @param {string} id of its root or of a reply
   * @returns {Promise<void>}
   */
  async followThread(id) {
    return this.request("PUT", `${threadPath(id)}/follow`);
  }

  /**
   * Leaves a thread, until this peer replies or is mentioned in it.
   * @param {string} id of its root or of a reply
   * @returns {Promise<void>}
   */
  async leaveThread(id) {
    return this.request("DELETE", `${threadPath(id)}/follow`);
  }

  /**
   * Signals that this peer is typing. Repeat it every 3 seconds.
   * @param {string} name a peer, a group or a conversation id
   * @param {{stopped?: boolean}} [options]
   * @returns {Promise<void>}
   */
  typing(name, { stopped, ...unknown } = {}) {
    reportUnknown("typing", unknown);
    return this.request("POST", `/v1/conversations/${segment(name)}/typing`, { json: { stopped } });
  }

  /**
   * @param {string[]} peers
   * @returns {Promise<{peers: {peer: string, state: "ONLINE" | "OFFLINE" | "UNKNOWN", last_seen: string | null}[]}>}
   */
  presence(peers) {
    return this.request("GET", "/v1/presence", { query: { peers: peers.join(",") } });
  }

  /** @returns {Promise<void>} */
  hidePresence(hidden = true) {
    return this.request(hidden ? "PUT" : "DELETE", "/v1/me/presence/hidden");
  }

  /**
   * Searches the directory, or with `group` that group's members, including unlisted ones. A page before the last can be short or empty.
   * @param {Page & {prefix?: string, tag?: string, group?: string}} [query] `after` is the previous page's `cursor`
   * @returns {Promise<{peers: Profile[], more: boolean, cursor?: string}>}
   */
  searchPeers(query) {
    return this.request("GET", "/v1/peers", { query });
  }

  /**
   * Reads up to 100 profiles in the given order. It omits the peers that have none, block this peer or do not exist.
   * @param {readonly string[]} names
   * @returns {Promise<{peers: Profile[]}>}
   */
  profiles(names) {
    return this.request("GET", "/v1/peers", { query: { names: names.join(",") } });
  }

  /**
   * @param {string} [peer] the default is this peer
   * @returns {Promise<Profile & {listed?: boolean, presence_hidden?: boolean}>}
   */
  async profile(peer) {
    const profile = await this.request("GET", peer === undefined ? "/v1/me/profile" : `/v1/peers/${segment(peer)}/profile`);
    if (peer === undefined) this.#listed = profile.listed;
    return profile;
  }

  /**
   * Replaces this peer's profile. Without `listed`, a new profile is listed in the directory and an existing one keeps its setting.
   * @param {Partial<Profile> & {listed?: boolean}} profile
   * @returns {Promise<void>}
   */
  setProfile({ display_name, description, tags, listed, peer, ...unknown }) {
    reportUnknown("setProfile", { ...unknown, presence_hidden: undefined });
    // A caller may pass a changed result of `profile`, in which `listed` is also false if the peer has no profile yet.
    const isCopied = peer !== undefined && listed === (this.#listed ?? listed);
    return this.request("PUT", "/v1/me/profile", { json: { display_name, description, tags, listed: isCopied ? undefined : listed } });
  }

  /** @returns {Promise<void>} */
  deleteProfile() {
    return this.request("DELETE", "/v1/me/profile");
  }

  /**
   * Makes any request of the API. It tries each router once, but never repeats a change that may have taken effect.
   * @template T the JSON of the response, which is not validated
   * @param {string} method
   * @param {string} path such as `/v1/tokens`
   * @param {RequestOptions} [options]
   * @returns {Promise<T>} undefined if the response has no body
   */
  async request(method, path, options = {}) {
    if (!path.startsWith("/")) throw new TypeError("the path must start with /");
    if (!/^(GET|HEAD|OPTIONS)$/i.test(method) && hasDotSegment(path)) throw new TypeError('a name in the path must not be "." or ".."');
    for (let attempt = 1; ; attempt++) {
      const token = await this.#credentials.get();
      try {
        await this.#credentials.requireOwner(token, () => this.#atAnyRouter("GET", "/v1/me", { signal: options.signal }, token));
        const result = await this.#atAnyRouter(method, path, options, token);
        this.#credentials.accepted(token);
        return /** @type {T} */ (result);
      } catch (error) {
        if (!(error instanceof PeerLinkError && error.code === "BAD_TOKEN" && this.#credentials.renewable)) throw error;
        this.#credentials.rejected(token);
        error.retryable = true;
        if (attempt === 2) throw error;
      }
    }
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {RequestOptions} options
   * @param {string | undefined} token
   */
  async #atAnyRouter(method, path, { query = {}, json, body: raw, headers: extra, timeoutMs = this.#timeoutMs, signal, onProgress, bytes, ...unknown }, token) {
    reportUnknown("http.request", unknown);
    const headers = new Headers(extra);
    if (token) headers.set("Authorization", `Bearer ${token}`);
    if (json !== undefined) headers.set("Content-Type", "application/json");
    const body = /** @type {string | Uint8Array<ArrayBuffer> | undefined} */ (raw ?? JSON.stringify(json));
    const first = this.#preferred;
    let failure;
    for (let attempt = 0; attempt < this.#urls.length; attempt++) {
      const index = (first + attempt) % this.#urls.length;
      const url = new URL(this.#urls[index] + path);
      for (const [name, value] of Object.entries(query)) if (value !== undefined) url.searchParams.set(name, String(value));
      const call = new AbortController();
      const abortAfter = (/** @type {number} */ ms) => setTimeout(() => call.abort(), Math.min(ms, TIMER_MAX_MS));
      let timer = abortAfter(timeoutMs + (body?.length ?? 0) / UPLOAD_BYTES_PER_MS);
      signal?.addEventListener("abort", () => call.abort(), { signal: call.signal });
      try {
        if (signal?.aborted) throw signal.reason;
        const response = await this.#fetch(url, { method, headers, body, redirect: "error", signal: call.signal });
        return await (bytes && response.ok ? bytesOf : resultOf)(response, (text) => {
          clearTimeout(timer);
          timer = abortAfter(timeoutMs);
          onProgress?.(text);
        });
      } catch (error) {
        if (signal?.aborted) throw new PeerLinkError("CLOSED", "the request was aborted", { hint: "check the current state before you repeat a change" });
        const code = error instanceof PeerLinkError ? error.code : undefined;
        if (!code || NOT_EXECUTED.includes(code) || ROUTER_IN_TROUBLE.includes(code)) this.#preferred = (index + 1) % this.#urls.length;
        if (code && !NOT_EXECUTED.includes(code)) throw error;
        const foreign = error instanceof ForeignResponse ? error : undefined;
        const reason = `no valid response from ${url.origin}${foreign ? ` (${foreign.message})` : ""}`;
        if (error instanceof PeerLinkError) failure = error;
        else if (method === "GET" || path === SEARCH_PATH || wasRefused(error)) failure = unavailable(reason, error, foreign?.hint);
        else failure = outcomeUnknown(foreign?.hint ? `${reason}; ${foreign.hint}` : reason, error);
        failure.retryAfterMs ??= foreign?.retryAfterMs;
        if (failure.code === "OUTCOME_UNKNOWN") throw failure;
      } finally {
        clearTimeout(timer);
        call.abort();
      }
    }
    throw failure;
  }
}

/**
 * Reads the path as the URL parser does. It resolves dot segments, so the router would never see them.
 * @param {string} path
 */
function hasDotSegment(path) {
  return /^[^?#]*[/\\](\.|%2e){1,2}([/\\?#]|$)/i.test(path.replace(/[\t\n\r]/g, "").trimEnd());
}

/** @param {string} id */
function messagePath(id) {
  const { conversation, sequence } = parseId(id);
  return `/v1/conversations/${segment(conversation)}/messages/${sequence}`;
}

/**
 * With a dot segment as its key, the removal of a reaction would address the message and retract it.
 * @param {string} id
 * @param {string} key
 */
function reactionPath(id, key) {
  return `${messagePath(id)}/reactions/${checkedSegment("key", key)}`;
}

/** @param {NewGroupSettings} settings */
function groupJson({ retentionMs, ...others }) {
  return { retention: retentionOf(retentionMs), ...others };
}

/** @param {ScheduleKey} key */
function schedulePath({ conversation, schedule }) {
  return `/v1/conversations/${segment(conversation)}/scheduled/${segment(schedule)}`;
}

/**
 * Only Node.js reveals that a request never left.
 * @param {any} error
 */
function wasRefused(error) {
  return error?.cause?.code === "ECONNREFUSED";
}

/** @param {string} id */
function threadPath(id) {
  const { conversation, sequence } = parseId(id);
  return `/v1/conversations/${segment(conversation)}/threads/${sequence}`;
}
