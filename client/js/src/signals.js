import { number, toContent } from "./messages.js";
import { isName } from "./options.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Content } from "./messages.js" */
/** @import { Signal } from "./wire.js" */

/** @typedef {{peer: string, state: "ONLINE" | "OFFLINE" | "UNKNOWN", lastSeen: Date | undefined}} Presence */

/**
 * @typedef {object} Watch
 * @property {string[]} [presenceOf] up to 1,000 peers
 * @property {(presence: Presence) => unknown} [onPresence] gets the current presence of each newly watched peer, and then its changes
 * @property {(typing: {conversation: string, peer: string, stopped: boolean}) => unknown} [onTyping] show it for 6 seconds
 * @property {(message: Content) => unknown} [onSent] gets what this peer sends through other clients
 * @property {(mark: {conversation: string, sequence: number}) => unknown} [onRead] gets what this peer marks as read through other clients
 * @property {(change: {conversation: string, lastSequence?: number}) => unknown} [onChanged] a message was retracted, edited, reacted to or
 *     replied to. With `lastSequence`, a channel that this client does not watch has new messages instead.
 * @property {(change: {conversation: string, ids?: string[]}) => unknown} [onRevised] like `onChanged` without `lastSequence`, but cheaper for
 *     the routers: it omits the reactions and the replies in channels without an open timeline. `ids` names the messages if they are known.
 * @property {(change: {conversation: string, othersOnly?: true}) => unknown} [onGroupChanged] the settings, the members or this peer's
 *     invitation changed. With `othersOnly`, the change concerns only the membership or the role of other peers.
 * @property {(name: {peer: string, displayName: string}) => unknown} [onName] gets new display names, and those of pushed messages' senders
 * @property {(peers: string[]) => unknown} [onBlocks] gets the first 1,000 peers that this peer blocks, at first and after each change
 * @property {(change: {conversation: string}) => unknown} [onMuteChanged] this peer set or ended a mute
 * @property {(sync: {continued: boolean, invited: boolean | undefined}) => unknown} [onSync] earlier signals may be missing, so reload the
 *     conversation list. With `continued`, only the selection has changed. `invited` tells whether this peer has invitations, if that is known.
 */

const PRESENCE_MAX = 1_000;
export const CHANNELS_MAX = 100;
/** The first log format whose routers know `Watch.updates`. */
const UPDATES_FORMAT = 20;

/** Keeps a selection of signals in force on every stream, and passes the signals to its listeners. */
export class Signals {
  #connection;
  #notify;
  /** @type {Watch | undefined} */
  #watch;
  /** @type {((id: string) => void) | undefined} */
  #onCancelledJob;
  #forLists = false;
  #forTypists = false;
  #forThreads = false;
  #unacknowledged = false;
  /** @type {Map<string, Set<object>>} the watched channels, each with the calls of `watchChannel` that have not been undone */
  #channels = new Map();
  #resendsSoon = false;
  #hasWatchedChannels = false;
  /** The largest body that a timeline, a list or a channel watch needs. */
  #maxBody = Infinity;
  /** The selections that the current stream has yet to acknowledge. */
  #sent = { stream: /** @type {object | undefined} */ (undefined), count: 0 };

  /**
   * @param {import("./connection.js").Connection} connection
   * @param {<T>(listener: (value: T) => unknown, value: T) => unknown} notify
   */
  constructor(connection, notify) {
    this.#connection = connection;
    this.#notify = notify;
  }

  /** Whether the router pushes the changes of this peer's channels. */
  get getsUpdates() {
    const { onRevised, onName, onBlocks } = this.#watch ?? {};
    return Boolean(onRevised ?? onName ?? onBlocks ?? this.#forLists) && (this.#connection.attached?.supported_format ?? 0) >= UPDATES_FORMAT;
  }

  /** @param {Watch} watch */
  select({ presenceOf: peers, onPresence, onTyping, onSent, onRead, onChanged, onRevised, onGroupChanged, onMuteChanged, onName, onBlocks, onSync, ...unknown }) {
    reportUnknown("watch", unknown);
    const presenceOf = [...(peers ?? [])];
    // A router ends the session after a bad selection.
    if (presenceOf.length > PRESENCE_MAX || !presenceOf.every(isName)) {
      throw new RangeError(`presenceOf must have at most ${PRESENCE_MAX} valid names`);
    }
    this.#watch = { presenceOf, onPresence, onTyping, onSent, onRead, onChanged, onRevised, onGroupChanged, onMuteChanged, onName, onBlocks, onSync };
    this.#changed();
  }

  /**
   * Adds the cancellations of this peer's leased jobs to every selection.
   * @param {(id: string) => void} listener
   */
  watchCancelledJobs(listener) {
    const isNew = !this.#onCancelledJob;
    this.#onCancelledJob = listener;
    if (isNew) this.resend();
  }

  /**
   * Subscribes to the signals that timelines and conversation lists need. Returns true if the router has yet to acknowledge a selection.
   * @param {boolean} typing
   */
  watchForLists(typing) {
    const addsTyping = typing && !this.#forTypists && !this.#watch?.onTyping;
    this.#forTypists ||= typing;
    if (!this.#forLists || addsTyping) {
      this.#forLists = this.#unacknowledged = true;
      this.#changed();
    }
    return this.#unacknowledged;
  }

  /** Adds the changes of followed threads to every selection. */
  watchThreads() {
    if (this.#forThreads || !this.#forLists) return;
    this.#forThreads = true;
    this.#changed();
  }

  /**
   * Adds a channel to every selection, until the undo or the end of the membership.
   * @param {string} name
   * @returns {(() => void) | undefined} the undo, or undefined if the selection has no room
   */
  watchChannel(name) {
    const holders = this.#channels.get(name) ?? new Set();
    if (holders.size === 0) {
      if (this.#channels.size >= CHANNELS_MAX) return undefined;
      this.#channels.set(name, holders);
      this.#hasWatchedChannels = true;
      this.#resendSoon();
    }
    const undo = () => {
      if (!holders.delete(undo) || holders.size > 0 || this.#channels.get(name) !== holders) return;
      this.#channels.delete(name);
      this.#resendSoon();
    };
    holders.add(undo);
    return undo;
  }

  /** @param {number} bytes */
  limitBodies(bytes) {
    if (bytes === this.#maxBody) return;
    this.#maxBody = bytes;
    this.#changed();
  }

  #changed() {
    if (this.getsUpdates) this.#resendSoon();
    else this.resend();
  }

  /** The changes of one task share a selection, because its acknowledgement can make the lists catch up. */
  #resendSoon() {
    if (this.#resendsSoon) return;
    this.#resendsSoon = true;
    queueMicrotask(() => {
      this.#resendsSoon = false;
      this.resend();
    });
  }

  resend() {
    const { attached } = this.#connection;
    const jobs = this.#onCancelledJob ? { cancelled_jobs: true } : undefined;
    if (!(this.#watch || jobs || this.#forLists || this.#hasWatchedChannels) || !attached) return;
    const { onSent, onRead, onTyping, onChanged, onRevised, onGroupChanged, onMuteChanged, presenceOf } = this.#watch ?? {};
    const updates = this.getsUpdates ? { updates: true } : undefined;
    const changes = (onChanged ?? (!updates && (onRevised ?? onGroupChanged ?? onMuteChanged ?? this.#forLists))) ? { changes: true } : undefined;
    const own = Boolean(onSent ?? onRead ?? this.#forLists);
    const typing = Boolean(onTyping ?? this.#forTypists);
    const channels = this.#channels.size > 0 ? { channels: [...this.#channels.keys()] } : undefined;
    const threads = this.#forThreads ? { threads: true } : undefined;
    // A session has one limit, and `onSent` gets whole bodies.
    const limit = !onSent && this.#maxBody < Infinity ? { max_body: this.#maxBody } : undefined;
    this.#sent = { stream: attached, count: this.#sent.stream === attached ? this.#sent.count + 1 : 1 };
    this.#connection.send({ watch: { own_activity: own, typing, presence_of: presenceOf, ...jobs, ...changes, ...updates, ...threads, ...channels, ...limit } });
  }

  /** @param {Signal} signal */
  receive(signal) {
    const { sent, read, typing, presence, watching, cancelled_job: job, changed, group_changed: group, mute_changed: mute, watch_ended: ended } = signal;
    this.#receiveUpdates(signal);
    const { onSent, onRead, onTyping, onPresence, onChanged, onGroupChanged, onMuteChanged, onSync } = this.#watch ?? {};
    if (sent && onSent) for (const index of sent.bodies.keys()) this.#notify(onSent, toContent(sent, index));
    if (read && onRead) this.#notify(onRead, { conversation: read.conversation, sequence: number(read.up_to_sequence) });
    if (typing && onTyping) this.#notify(onTyping, { conversation: typing.conversation, peer: typing.peer, stopped: typing.stopped ?? false });
    if (presence && onPresence) {
      const lastSeen = presence.last_seen_ms ? new Date(number(presence.last_seen_ms)) : undefined;
      const state = /** @type {Presence["state"]} */ (presence.state?.replace("PRESENCE_", "") ?? "UNKNOWN");
      this.#notify(onPresence, { peer: presence.peer, state, lastSeen });
    }
    if (changed && onChanged) {
      this.#notify(onChanged, { conversation: changed.conversation, ...(changed.last_sequence && { lastSequence: number(changed.last_sequence) }) });
    }
    if (group && onGroupChanged) this.#notify(onGroupChanged, { conversation: group.conversation, ...(group.others_only && { othersOnly: group.others_only }) });
    if (mute && onMuteChanged) this.#notify(onMuteChanged, mute);
    if (job) this.#onCancelledJob?.(`${job.queue}/${job.sequence}`);
    if (ended) this.#channels.delete(ended.conversation);
    if (watching) this.#onWatching();
    if (watching && onSync) {
      const { continued = false, invited = false } = watching;
      this.#notify(onSync, { continued, invited: this.getsUpdates && !continued ? invited : undefined });
    }
  }

  /** @param {Signal} signal */
  #receiveUpdates({ changed, updated, renamed, blocks }) {
    const { onRevised, onName, onBlocks } = this.#watch ?? {};
    for (const { peer, display_name: displayName = "" } of renamed ? [renamed] : (updated?.names ?? [])) {
      if (onName) this.#notify(onName, { peer, displayName });
    }
    if (blocks && onBlocks) this.#notify(onBlocks, blocks.peers ?? []);
    if (!onRevised) return;
    const unknown = updated?.reload ? updated : changed?.last_sequence ? undefined : changed;
    if (unknown) this.#notify(onRevised, { conversation: unknown.conversation });
    if (updated?.revised) {
      const { conversation, revised } = updated;
      this.#notify(onRevised, { conversation, ids: revised.map((run) => `${conversation}/${run.first_sequence}`) });
    }
  }

  #onWatching() {
    this.#unacknowledged = false;
    if (this.#sent.count > 0) this.#sent.count--;
    // The router has dropped signals, which may include the end of a watch. It reports that again for a new selection.
    else if (this.#channels.size > 0) this.resend();
  }
}
