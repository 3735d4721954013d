import { PeerLinkError } from "./errors.js";
import { number, supportsQueues, toContent } from "./messages.js";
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
 * @property {(change: {conversation: string}) => unknown} [onChanged] a message was retracted, edited or reacted to
 * @property {(change: {conversation: string}) => unknown} [onGroupChanged] the settings, the members or this peer's invitation changed
 * @property {(change: {conversation: string}) => unknown} [onMuteChanged] this peer set or ended a mute
 * @property {() => unknown} [onSync] earlier signals may be missing, so reload the conversation list
 */

const NAME = /^[a-z0-9][a-z0-9._-]{0,63}$/i;
const PRESENCE_MAX = 1_000;

/** Keeps a selection of signals in force on every stream, and passes the signals to its listeners. */
export class Signals {
  #connection;
  #notify;
  #report;
  /** @type {Watch | undefined} */
  #watch;
  /** @type {((id: string) => void) | undefined} */
  #onCancelledJob;
  #forLists = false;
  #forTypists = false;
  #unacknowledged = false;

  /**
   * @param {import("./connection.js").Connection} connection
   * @param {<T>(listener: (value: T) => unknown, value: T) => unknown} notify
   * @param {(error: PeerLinkError) => void} report
   */
  constructor(connection, notify, report) {
    this.#connection = connection;
    this.#notify = notify;
    this.#report = report;
  }

  /** @param {Watch} watch */
  select({ presenceOf: peers, onPresence, onTyping, onSent, onRead, onChanged, onGroupChanged, onMuteChanged, onSync, ...unknown }) {
    reportUnknown("watch", unknown);
    const presenceOf = [...(peers ?? [])];
    // A router ends the session after a bad selection.
    if (presenceOf.length > PRESENCE_MAX || !presenceOf.every((name) => typeof name === "string" && NAME.test(name))) {
      throw new RangeError(`presenceOf must have at most ${PRESENCE_MAX} valid names`);
    }
    this.#watch = { presenceOf, onPresence, onTyping, onSent, onRead, onChanged, onGroupChanged, onMuteChanged, onSync };
    this.resend();
  }

  /**
   * Adds the cancellations of this peer's leased jobs to every selection, if the routers support them.
   * @param {(id: string) => void} listener
   */
  watchCancelledJobs(listener) {
    const isNew = !this.#onCancelledJob;
    this.#onCancelledJob = listener;
    if (isNew && this.#connection.supportsFormat14) this.resend();
  }

  /**
   * Subscribes to the signals that timelines and conversation lists need. Returns true if the router has yet to acknowledge a selection.
   * @param {boolean} typing
   */
  watchForLists(typing) {
    if (!this.#forLists || (typing && !this.#forTypists)) {
      this.#forLists = this.#unacknowledged = true;
      this.#forTypists ||= typing;
      this.resend();
    }
    return this.#unacknowledged;
  }

  resend() {
    const { attached, supportsFormat14, supportsFormat15 } = this.#connection;
    const jobs = this.#onCancelledJob && supportsFormat14 ? { cancelled_jobs: true } : undefined;
    if (!(this.#watch ?? jobs ?? this.#forLists) || !attached) return;
    const { onSent, onRead, onTyping, onChanged, onGroupChanged, onMuteChanged, presenceOf } = this.#watch ?? {};
    const changes = supportsFormat15 && (onChanged ?? onGroupChanged ?? onMuteChanged ?? this.#forLists) ? { changes: true } : undefined;
    const own = Boolean(onSent ?? onRead ?? this.#forLists);
    if (supportsQueues(attached)) {
      const typing = Boolean(onTyping ?? this.#forTypists);
      this.#connection.send({ watch: { own_activity: own, typing, presence_of: presenceOf, ...jobs, ...changes } });
    } else {
      this.#report(new PeerLinkError("UPGRADE_PENDING", "the leader does not support signals", { hint: "upgrade all routers", retryable: true }));
    }
  }

  /** @param {Signal} signal */
  receive({ sent, read, typing, presence, watching, cancelled_job: job, changed, group_changed: group, mute_changed: mute }) {
    const { onSent, onRead, onTyping, onPresence, onChanged, onGroupChanged, onMuteChanged, onSync } = this.#watch ?? {};
    if (sent && onSent) for (const index of sent.bodies.keys()) this.#notify(onSent, toContent(sent, index));
    if (read && onRead) this.#notify(onRead, { conversation: read.conversation, sequence: number(read.up_to_sequence) });
    if (typing && onTyping) this.#notify(onTyping, { conversation: typing.conversation, peer: typing.peer, stopped: typing.stopped ?? false });
    if (presence && onPresence) {
      const lastSeen = presence.last_seen_ms ? new Date(number(presence.last_seen_ms)) : undefined;
      const state = /** @type {Presence["state"]} */ (presence.state?.replace("PRESENCE_", "") ?? "UNKNOWN");
      this.#notify(onPresence, { peer: presence.peer, state, lastSeen });
    }
    if (changed && onChanged) this.#notify(onChanged, changed);
    if (group && onGroupChanged) this.#notify(onGroupChanged, group);
    if (mute && onMuteChanged) this.#notify(onMuteChanged, mute);
    if (job) this.#onCancelledJob?.(`${job.queue}/${job.sequence}`);
    if (watching) this.#unacknowledged = false;
    if (watching && onSync) this.#notify(onSync, undefined);
  }
}
