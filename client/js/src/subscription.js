import { PeerLinkError, reasonOf } from "./errors.js";
import { refusalOf } from "./handlers.js";
import { number, toContent, toReceipt } from "./messages.js";
import { retracts, toNotice } from "./notices.js";
import { positive } from "./options.js";
import { backoff } from "./time.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Content, Message, Receipt, Replier } from "./messages.js" */
/** @import { Attached, Deliveries, Delivery, Outgoing, Range } from "./wire.js" */
/** @import { Notice } from "./notices.js" */

/** @typedef {(message: Message) => unknown} Handler */

/**
 * @typedef {object} SubscribeOptions
 * @property {number} [credit] how many deliveries the router may push ahead of the handler
 * @property {number} [maxPrefetchBytes] how many body bytes the router may push ahead of the handler
 * @property {number} [retryMinMs] the delay before a failed handler is called again; it doubles up to `retryMaxMs`
 * @property {number} [retryMaxMs]
 * @property {number} [maxAttempts] rejects a message after this many failed handler calls; by default there is no limit
 */

/**
 * @typedef {object} Host
 * @property {import("./connection.js").Connection} connection
 * @property {(request: Outgoing) => Promise<unknown>} submit
 * @property {import("./read-marks.js").ReadMarks} readMarks
 * @property {Replier} reply
 * @property {import("./replies.js").Replies} replies
 * @property {(message: Content) => Promise<boolean>} isReply whether the message answers a request of this client
 * @property {(receipt: Receipt) => void} receiptArrived called at once, even while the handler is busy
 * @property {(receipt: Receipt) => void} receiptDue called once for each receipt, in inbox order
 * @property {(notice: Notice) => void} noticeDue called once for each notice, in inbox order
 * @property {(error: PeerLinkError) => void} report
 */

/**
 * An inbox entry, or with `credit` 0 a position up to which nothing else needs handling.
 * @typedef {{sequence: number, credit: number, message?: Content, receipt?: Receipt, notice?: Notice, gap?: Range, ended?: boolean}} Entry
 */

const FLUSH_DELAY_MS = 5;
const EXPIRE_BATCH_MAX = 1_000;

/** Hands the inbox to a handler in order, and confirms what it has handled. */
export class Subscription {
  #host;
  #handler;
  #options;
  /**
   * What the current stream has pushed. The first entry stays until it is handled.
   * @type {Entry[]}
   */
  #queue = [];
  #started = false;
  #stopped = false;
  #running = false;
  #handled = 0;
  #confirmed = 0;
  /** The highest sequence that the current stream is known to have; a rolled-back cluster must not be sent a higher one. */
  #verified = 0;
  /** The cursor that a router last reported. */
  #committed = 0;
  /** @type {{inbox_sequence: string, at_ms?: string} | undefined} */
  #lastReceived;
  #owed = { deliveries: 0, bytes: 0 };
  /** @type {Map<Content, number>} messages to mark as read once their inbox sequence is handled */
  #readMarks = new Map();
  /** The leader's clock minus `performance.now()`. */
  #clockOffset = -Infinity;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #flushTimer;
  #wake = () => {};
  /** @type {{sequence: number, attempts: number, reason?: string}} the message being handled, which outlives a reconnect */
  #current = { sequence: 0, attempts: 0 };

  /**
   * @param {Host} host
   * @param {Handler | undefined} handler undefined subscribes to receipts only
   * @param {SubscribeOptions} options
   */
  constructor(host, handler, { credit = 1_000, maxPrefetchBytes = 8 << 20, retryMinMs = 100, retryMaxMs = 30_000, maxAttempts, ...unknown }) {
    reportUnknown("subscribe", unknown);
    this.#host = host;
    this.#handler = handler;
    this.#options = {
      credit: positive("credit", credit, 1_000_000),
      bytes: positive("maxPrefetchBytes", maxPrefetchBytes),
      retryMinMs: positive("retryMinMs", retryMinMs),
      retryMaxMs: positive("retryMaxMs", retryMaxMs),
      maxAttempts: maxAttempts === undefined ? Infinity : positive("maxAttempts", maxAttempts),
    };
  }

  get running() {
    return this.#running;
  }

  get stopped() {
    return this.#stopped;
  }

  /** True if a confirmation may be lost unless there is a stream to repeat it on. */
  get needsStream() {
    return this.#handled > this.#committed;
  }

  /**
   * Subscribes on a new stream. The router pushes again what was prefetched, except for messages that have ended meanwhile.
   * @param {Attached} attached
   */
  start(attached) {
    this.#committed = this.#confirmed = number(attached.cursor);
    this.#verified = Math.max(this.#committed, number(this.#lastReceived?.inbox_sequence));
    if (!this.#started) this.#handled = this.#committed;
    this.#queue = [];
    this.#owed = { deliveries: 0, bytes: 0 };
    const after = String(Math.min(this.#handled, this.#verified));
    this.#host.connection.send({
      subscribe: {
        credit: this.#stopped ? 1 : this.#options.credit,
        credit_bytes: String(this.#options.bytes),
        receipts_only: !this.#handler,
        after_inbox_sequence: after,
        resume: this.#started,
        last_received: this.#lastReceived,
        report_gaps: true,
        report_ended_after: after,
        report_failures: true,
        report_notices: true,
      },
    });
    this.#started = true;
    this.flush();
    this.#wake();
  }

  /** @param {Deliveries} frame */
  receive({ deliveries = [], ended = [], up_to_inbox_sequence: upTo, clock_ms: clock }) {
    if (this.#stopped) return;
    if (clock) this.#clockOffset = number(clock) - performance.now();
    for (const delivery of deliveries) this.#enqueue(delivery);
    for (const range of ended) {
      const [first, last] = [number(range.first), number(range.last)];
      for (const entry of this.#queue) entry.ended ||= entry.sequence >= first && entry.sequence <= last;
    }
    if (this.#handler || deliveries.length > 0) {
      this.#verified = Math.max(this.#verified, number(upTo));
      const last = this.#queue.at(-1);
      if (last?.credit === 0) last.sequence = Math.max(last.sequence, number(upTo));
      else this.#queue.push({ sequence: number(upTo), credit: 0 });
    }
    if (this.#queue[0]?.ended) this.#wake();
    if (!this.#running) void this.#run();
  }

  /** Sends the confirmation, the credit and the read marks that are due. */
  flush() {
    clearTimeout(this.#flushTimer);
    this.#flushTimer = undefined;
    const { connection } = this.#host;
    if (!connection.attached || !this.#started) return;
    const position = Math.min(this.#handled, this.#verified);
    if (position > this.#confirmed) {
      this.#confirmed = position;
      connection.send({ cursor_ack: { inbox_sequence: String(position) } });
    }
    if (this.#owed.deliveries > 0 && !this.#stopped) {
      connection.send({ credit: { deliveries: this.#owed.deliveries, bytes: String(this.#owed.bytes) } });
      this.#owed = { deliveries: 0, bytes: 0 };
    }
    this.#sendReadMarks(position);
  }

  /**
   * Whether a message has arrived, and waits for its handler or is being handled.
   * @param {string} conversation
   * @param {number} sequence
   */
  holds(conversation, sequence) {
    const isMessage = (/** @type {Entry} */ { message }) => message?.sequence === sequence && message.conversation === conversation;
    return !this.#stopped && this.#queue.some(isMessage);
  }

  /** No further handler call starts. A running call is still confirmed. */
  stop() {
    this.#stopped = true;
    this.#wake();
  }

  /** @param {Delivery} delivery */
  #enqueue({ inbox_sequence: first, messages, receipt, notice, gap }) {
    let sequence = number(first);
    if (messages) {
      for (let index = 0; index < messages.bodies.length; index++) {
        sequence = number(first) + index;
        this.#queue.push({ sequence, credit: 1, message: toContent(messages, index), ended: messages.retracted });
      }
    } else {
      const entry = { sequence, credit: 1, receipt: receipt && toReceipt(receipt), notice: notice && toNotice(notice), gap };
      this.#queue.push(entry);
      if (entry.receipt) this.#host.receiptArrived(entry.receipt);
      if (entry.notice?.type === "retracted") this.#skipRetracted(entry.notice);
    }
    this.#verified = Math.max(this.#verified, sequence);
    if ((messages || receipt || notice) && sequence > number(this.#lastReceived?.inbox_sequence)) {
      this.#lastReceived = { inbox_sequence: String(sequence), at_ms: messages?.sent_at_ms ?? (receipt ?? notice)?.at_ms };
    }
  }

  /**
   * A retracted message that another session has confirmed is not cancelled, so the router does not report it as ended.
   * @param {import("./notices.js").Retraction} retraction
   */
  #skipRetracted(retraction) {
    for (const entry of this.#queue) entry.ended ||= entry.message !== undefined && retracts(retraction, entry.message);
  }

  async #run() {
    this.#running = true;
    let failures = 0;
    while (this.#queue.length > 0 && !this.#stopped) {
      const entry = this.#queue[0];
      try {
        if (entry.sequence > this.#handled) await this.#handle(entry);
      } catch (error) {
        this.#host.report(/** @type {PeerLinkError} */ (error));
        await this.#pause(backoff(failures++, this.#options.retryMinMs, this.#options.retryMaxMs));
        continue;
      }
      failures = 0;
      this.#handled = Math.max(this.#handled, entry.sequence);
      if (entry.message && this.#host.readMarks.isSeen(entry.message)) this.#readMarks.set(entry.message, entry.sequence);
      // After a reconnect the entry is no longer in the queue, and its credit belonged to the old stream.
      if (this.#queue[0] === entry) {
        this.#queue.shift();
        this.#owed.deliveries += entry.credit;
        this.#owed.bytes += entry.message?.body.length ?? 0;
      }
      this.#flushSoon();
    }
    this.#running = false;
    this.flush();
  }

  /** @param {Entry} entry */
  async #handle(entry) {
    const { message, receipt, notice, gap } = entry;
    if (receipt) this.#host.receiptDue(receipt);
    if (notice) this.#host.noticeDue(notice);
    if (gap) {
      const text = `another session confirmed inbox entries ${gap.first} to ${gap.last}, which are no longer stored`;
      this.#host.report(new PeerLinkError("DELIVERY_GAP", text, { hint: "read the history to catch up" }));
    }
    if (!message || entry.ended) return;
    if (this.#current.sequence !== entry.sequence) this.#current = { sequence: entry.sequence, attempts: 0 };
    if (this.#current.reason === undefined) {
      if (this.#isOverdue(entry)) return this.#expireOverdue();
      if (message.inReplyTo && ((await this.#host.isReply(message)) || entry.ended)) return;
      await this.#callHandler(message);
    }
    if (this.#current.reason !== undefined) await this.#reject();
  }

  /** @param {Content} content */
  async #callHandler(content) {
    const current = this.#current;
    /** @type {import("./messages.js").MessageControls} */
    const controls = {
      attempt: ++current.attempts,
      markRead: () => this.#markRead(content, current.sequence),
      reject: (reason) => void (current.reason = reasonOf(reason)),
      reply: (body, options) => this.#host.reply(content, body, options),
    };
    const hasEnded = () => Boolean(this.#queue.find(({ sequence }) => sequence === current.sequence)?.ended);
    let refusal;
    try {
      const message = Object.assign(content, controls);
      refusal = refusalOf(await this.#host.replies.during({ message, hasEnded }, () => this.#handler?.(message)));
    } catch (cause) {
      this.#readMarks.delete(content);
      if (current.attempts >= this.#options.maxAttempts) current.reason ??= reasonOf(cause);
      const retryable = current.reason === undefined;
      const error = new PeerLinkError("HANDLER_FAILED", `the handler failed on ${content.id}`, { hint: "the handler's error is in cause", retryable, cause });
      if (retryable) throw error;
      this.#host.report(error);
    }
    if (refusal) {
      this.stop();
      throw refusal;
    }
    if (current.reason !== undefined) this.#readMarks.delete(content);
  }

  // The router must record the rejection before the confirmation, or the sender would see DELIVERED.
  async #reject() {
    const { sequence, reason, attempts } = this.#current;
    try {
      await this.#host.submit({ reject_delivery: { inbox_sequence: String(sequence), failure: { reason, attempts } } });
    } catch (error) {
      if (!(error instanceof PeerLinkError && error.code === "ALREADY_ACKNOWLEDGED")) throw error;
      this.#host.report(error);
    }
  }

  /** @param {Entry} entry */
  #isOverdue({ message, ended }) {
    return message !== undefined && !ended && message.expiresAt.getTime() <= performance.now() + this.#clockOffset;
  }

  // The router must record the expiry before the confirmation, or the sender would see DELIVERED.
  async #expireOverdue() {
    const overdue = this.#queue.filter((entry) => this.#isOverdue(entry)).slice(0, EXPIRE_BATCH_MAX);
    const ranges = overdue.map(({ sequence }) => ({ first: String(sequence), last: String(sequence) }));
    await this.#host.submit({ expire_deliveries: { ranges } });
    for (const entry of overdue) entry.ended = true;
  }

  /**
   * @param {Content} message
   * @param {number} sequence
   */
  #markRead(message, sequence) {
    this.#readMarks.set(message, sequence);
    this.#flushSoon();
  }

  /** @param {number} confirmed */
  #sendReadMarks(confirmed) {
    /** @type {Map<string, number>} */
    const due = new Map();
    for (const [message, sequence] of this.#readMarks) {
      if (sequence > confirmed) continue;
      this.#readMarks.delete(message);
      due.set(message.conversation, Math.max(message.sequence, due.get(message.conversation) ?? 0));
    }
    for (const [conversation, upTo] of due) this.#host.readMarks.markConfirmed(conversation, upTo);
  }

  #flushSoon() {
    this.#flushTimer ??= setTimeout(() => this.flush(), FLUSH_DELAY_MS);
  }

  /** @param {number} ms */
  async #pause(ms) {
    if (this.#stopped) return;
    let timer;
    await new Promise((resolve) => {
      timer = setTimeout(resolve, ms);
      this.#wake = () => resolve(undefined);
    });
    clearTimeout(timer);
  }
}
