import { number, toJson } from "../messages.js";
import { toUpdate } from "./update.js";

/**
 * A read mark of this peer. The routers have stored an `exact` one as it is. They may have lowered a `committed` one to the last
 * confirmed message, and have yet to get a `requested` one.
 * @typedef {{conversation: string, sequence: number, state: "requested" | "committed" | "exact"}} ReadMark
 */

/**
 * @typedef {object} Observer
 * @property {(conversation: string) => boolean} follows
 * @property {number} [maxBody] it needs no longer body that is not text
 * @property {(message: import("../results.js").StoredMessage) => void} [message] from the inbox, another client of this peer or a watch
 * @property {(message: import("../results.js").StoredMessage) => void} [posted] from a watch only
 * @property {(update: import("./update.js").Update) => void} [updated] with it, the observer gets no `message` for the pushes of channels
 * @property {(conversation: string) => void} [mentioned] a pushed message may mention this peer, or reply to its message
 * @property {(peer: string, displayName: string | undefined) => void} [renamed]
 * @property {() => void} [countsChanged] any unread count may have changed
 * @property {(conversation: string) => void} [changed] its messages or its group may have changed
 * @property {(conversation: string) => void} [groupChanged] in place of `changed`: its settings or this peer's membership have changed
 * @property {(conversation: string) => void} [retracted]
 * @property {() => void} [unwatched] the conversation is a channel, and has new messages that the router did not push
 * @property {() => void} [watchEnded] the router no longer pushes the channel's messages
 * @property {(conversation: string) => void} [sentElsewhere] another client of this peer sent the messages that were just passed on
 * @property {(firstSequence: number) => void} [receipt]
 * @property {(mark: ReadMark) => void} [read]
 * @property {(conversation: string) => void} [muteChanged]
 * @property {() => void} [threadsChanged] a followed thread has a new reply, or this peer has read, followed or left one
 * @property {(peer: string, stopped: boolean) => void} [typing]
 * @property {() => void} [reconnected]
 * @property {(continued: string[], watching?: {continued?: boolean}) => void} missed any event may have been lost, except the messages of
 *     these watched channels. With `watching`, the router has acknowledged a selection. If that is `continued`, no list has lost anything.
 * @property {() => void} close
 */

/** Passes a session's events to its timelines, conversation lists and watches as they arrive, whatever the subscription's handler is doing. */
export class LiveEvents {
  /** @type {Set<Observer>} */
  #observers = new Set();
  #onMaxBody;
  #getsUpdates;
  /** @type {Set<string>} the channels of which the current stream has got an update */
  #pushed = new Set();

  /**
   * @param {(bytes: number) => void} [onMaxBody] gets the largest body that an observer needs, which can be Infinity
   * @param {() => boolean} [getsUpdates] whether the router pushes the changes of this peer's channels
   */
  constructor(onMaxBody, getsUpdates = () => false) {
    this.#onMaxBody = onMaxBody;
    this.#getsUpdates = getsUpdates;
  }

  /** @param {Observer} observer */
  add(observer) {
    this.#observers.add(observer);
    this.#reportMaxBody();
    return () => {
      this.#observers.delete(observer);
      this.#reportMaxBody();
    };
  }

  #reportMaxBody() {
    if (this.#observers.size > 0) this.#onMaxBody?.(Math.max(...[...this.#observers].map(({ maxBody }) => maxBody ?? Infinity)));
  }

  /** @param {import("../wire.js").Frame} frame */
  receive({ deliveries, signal }) {
    if (this.#observers.size === 0) return;
    if (signal) this.#signal(signal);
    for (const { messages, receipt, notice, gap } of deliveries?.deliveries ?? []) {
      if (messages) this.#messages(messages);
      if (gap) this.#observers.forEach((observer) => observer.missed([]));
      if (receipt) this.#to(receipt, (observer) => observer.receipt?.(number(receipt.from_sequence)));
      if (notice) this.#to(notice, (observer) => observer[notice.retraction ? "retracted" : "changed"]?.(notice.conversation));
    }
  }

  /**
   * A session gets no signal for its own sends, except in a channel.
   * @param {string} conversation
   */
  sent(conversation) {
    if (!this.#pushed.has(conversation)) this.#to({ conversation }, (observer) => observer.changed?.(conversation));
  }

  /** @param {ReadMark} mark */
  read(mark) {
    this.#to(mark, (observer) => observer.read?.(mark));
  }

  reconnected() {
    this.#pushed.clear();
    this.#observers.forEach((observer) => observer.reconnected?.());
  }

  close() {
    this.#observers.forEach((observer) => observer.close());
  }

  /** @param {import("../wire.js").Signal} signal */
  #signal(signal) {
    const { watching, sent, read, typing, changed, group_changed: group, mute_changed: mute, posted, watch_ended: ended, threads_changed: threads } = signal;
    const { updated, renamed, counts_changed: counts } = signal;
    if (watching) this.#observers.forEach((observer) => observer.missed(watching.continued_channels ?? [], watching));
    if (updated) this.#update(toUpdate(updated));
    if (renamed) this.#observers.forEach((observer) => observer.renamed?.(renamed.peer, renamed.display_name));
    if (counts) this.#observers.forEach((observer) => observer.countsChanged?.());
    for (const run of posted?.messages ?? []) this.#messages(run, true);
    if (ended) this.#to(ended, (observer) => observer.watchEnded?.());
    if (sent) this.#messages(sent);
    if (sent) this.#to(sent, (observer) => observer.sentElsewhere?.(sent.conversation));
    if (read) this.read({ conversation: read.conversation, sequence: number(read.up_to_sequence), state: "exact" });
    if (typing) this.#to(typing, (observer) => observer.typing?.(typing.peer, typing.stopped ?? false));
    if (changed) this.#changed(changed);
    if (group && !group.others_only) {
      // The membership may have ended.
      this.#pushed.delete(group.conversation);
      this.#to(group, (observer) => (observer.groupChanged ?? observer.changed)?.(group.conversation));
    }
    if (mute) this.#to(mute, (observer) => observer.muteChanged?.(mute.conversation));
    if (threads) this.#to(threads, (observer) => observer.threadsChanged?.());
  }

  /** @param {{conversation: string, last_sequence?: string}} change */
  #changed(change) {
    const { conversation, last_sequence: isNew } = change;
    if (isNew && this.#getsUpdates()) return this.#to(change, (observer) => observer.mentioned?.(conversation));
    if (isNew) this.#to(change, (observer) => observer.unwatched?.());
    if (!this.#pushed.has(conversation)) this.#to(change, (observer) => observer.changed?.(conversation));
  }

  /** @param {import("./update.js").Update} update */
  #update(update) {
    this.#pushed.add(update.conversation);
    const omitted = [...update.messages, ...update.revised].flatMap((json) => (json.body_base64 ? [] : (json.omitted_bytes ?? [])));
    this.#to(update, (observer) => {
      if (lacksBody(observer, omitted)) observer.missed([]);
      else if (observer.updated) observer.updated(update);
      else if (!update.brief) update.messages.forEach((message) => observer.posted?.(message));
    });
  }

  /**
   * @param {import("../wire.js").Messages} run
   * @param {boolean} [isPosted]
   */
  #messages(run, isPosted = false) {
    this.#to(run, (observer) => {
      const pass = (isPosted && observer.posted) || observer.message;
      if (lacksBody(observer, run.omitted_bytes ?? [])) observer.missed([]);
      else if (pass) run.bodies.forEach((_, index) => pass(toJson(run, index)));
    });
  }

  /**
   * @param {{conversation: string}} event
   * @param {(observer: Observer) => void} pass
   */
  #to({ conversation }, pass) {
    for (const observer of [...this.#observers]) if (observer.follows(conversation)) pass(observer);
  }
}

/**
 * Returns true if the router omitted a body before it learned of this observer.
 * @param {Observer} observer
 * @param {number[]} omittedBytes
 */
function lacksBody({ maxBody = Infinity }, omittedBytes) {
  return omittedBytes.some((bytes) => bytes > 0 && bytes <= maxBody);
}
