import { PeerLinkError } from "./errors.js";
import { parseId } from "./messages.js";
import { positive } from "./options.js";
import { backoff } from "./time.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Receipt } from "./messages.js" */

/**
 * @typedef {object} Waiter
 * @property {string} id
 * @property {string} conversation
 * @property {number} sequence
 * @property {string | undefined} peer
 * @property {"DELIVERED" | "READ"} goal
 * @property {(error: unknown, peer?: string) => void} finish
 * @property {number} polls
 * @property {number} pollAt
 */

const RECENT_RECEIPTS_MAX = 1_000;
const TICK_MS = 100;
const POLLS_PER_TICK_MAX = 10;

/**
 * Waits for messages to reach a state. Recent receipts are kept, because a receipt can precede the outcome that reveals the message's id.
 * Polling the status covers the receipts that this client never sees.
 */
export class Tracker {
  #http;
  #isSubscribed;
  /** @type {Receipt[]} */
  #recent = [];
  /** @type {Set<Waiter>} */
  #waiters = new Set();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** @type {PeerLinkError | undefined} */
  #failure;

  /**
   * @param {import("./http.js").HttpApi} http
   * @param {() => boolean} isSubscribed
   */
  constructor(http, isSubscribed) {
    this.#http = http;
    this.#isSubscribed = isSubscribed;
  }

  /**
   * @param {string} id
   * @param {string | undefined} peer undefined for the only recipient; ignored for a job
   * @param {"DELIVERED" | "READ"} goal
   * @param {{timeoutMs?: number}} [options]
   * @returns {Promise<string>} the recipient or the worker
   */
  wait(id, peer, goal, { timeoutMs, ...unknown } = {}) {
    reportUnknown("track", unknown);
    return new Promise((resolve, reject) => {
      if (this.#failure) throw this.#failure;
      const target = { id, ...parseId(id), peer: peer?.toLowerCase(), goal };
      const timeOut = () => finish(new PeerLinkError("TIMEOUT", `${id} is not yet ${goal}${peer ? ` for ${peer}` : ""}`, { hint: "do not send it again; it may still arrive", retryable: true }));
      const timer = timeoutMs === undefined ? undefined : setTimeout(timeOut, positive("timeoutMs", timeoutMs));
      const finish = (/** @type {unknown} */ error, recipient = "") => {
        clearTimeout(timer);
        this.#waiters.delete(waiter);
        if (error) reject(error);
        else resolve(recipient);
      };
      /** @type {Waiter} */
      const waiter = { ...target, finish, polls: 0, pollAt: this.#nextPoll(0) };
      this.#waiters.add(waiter);
      for (const receipt of this.#recent.filter((each) => covers(each, waiter))) {
        // A failed job may have been retried since, so only its status is reliable.
        if (receipt.job && receipt.state === "FAILED") waiter.pollAt = 0;
        else advance(waiter, receipt);
      }
      this.#schedule();
    });
  }

  /** @param {Receipt} receipt */
  record(receipt) {
    if (this.#recent.push(receipt) > RECENT_RECEIPTS_MAX) this.#recent.shift();
    for (const waiter of this.#waiters) if (covers(receipt, waiter)) advance(waiter, receipt);
  }

  /** @param {PeerLinkError} error */
  fail(error) {
    this.#failure = error;
    clearTimeout(this.#timer);
    for (const waiter of this.#waiters) waiter.finish(error);
  }

  /** @param {number} polls */
  #nextPoll(polls) {
    return performance.now() + (this.#isSubscribed() ? backoff(polls, 1_000, 30_000) : backoff(polls, TICK_MS, 1_000));
  }

  #schedule() {
    if (this.#waiters.size > 0) this.#timer ??= setTimeout(() => this.#pollDue(), TICK_MS);
  }

  async #pollDue() {
    const now = performance.now();
    const due = [...this.#waiters].filter((waiter) => waiter.pollAt <= now).sort((a, b) => a.pollAt - b.pollAt);
    await Promise.all(due.slice(0, POLLS_PER_TICK_MAX).map((waiter) => this.#poll(waiter)));
    this.#timer = undefined;
    this.#schedule();
  }

  /** @param {Waiter} waiter */
  async #poll(waiter) {
    try {
      advance(waiter, await this.#stateOf(waiter));
    } catch (error) {
      if (!(error instanceof PeerLinkError && error.retryable)) waiter.finish(error);
    }
    waiter.pollAt = this.#nextPoll(++waiter.polls);
  }

  /** @param {Waiter} waiter */
  async #stateOf({ id, conversation, peer }) {
    /** @type {string | undefined} */
    let after;
    do {
      const { recipients, more, job } = await this.#http.status(id, { after, limit: 1_000 });
      if (job) return { ...recipients[0], job: true };
      if (recipients.length === 0 && !after && (await this.#isChannel(conversation))) {
        throw new PeerLinkError("NO_RECIPIENTS", `${id} is in a channel, so it has no recipients`, { hint: "use a group if you need receipts" });
      }
      if (!peer && recipients.length !== 1) throw new TypeError(`${id} does not have exactly one recipient, so name a peer`);
      const found = recipients.find((recipient) => !peer || recipient.peer === peer);
      if (found) return found;
      after = more ? recipients.at(-1)?.peer : undefined;
    } while (after);
    throw new PeerLinkError("UNKNOWN_NAME", `${peer} is not a recipient of ${id}`, { hint: "list the recipients with http.status" });
  }

  /** @param {string} conversation */
  async #isChannel(conversation) {
    const info = await this.#http.group(conversation).catch((error) => (error.retryable ? Promise.reject(error) : undefined));
    return Boolean(info?.channel);
  }
}

/**
 * @param {Receipt} receipt
 * @param {Waiter} waiter
 */
function covers({ peer, conversation, firstSequence, lastSequence, job }, waiter) {
  const isRecipient = job || (waiter.peer ? peer === waiter.peer : conversation.includes("~"));
  return isRecipient && conversation === waiter.conversation && firstSequence <= waiter.sequence && waiter.sequence <= lastSequence;
}

/**
 * @param {Waiter} waiter
 * @param {{state: string, peer: string, job?: boolean, reason?: string, attempts?: number}} status
 */
function advance({ id, goal, finish }, { state, peer, job, reason, attempts }) {
  if (state === goal || state === "READ" || (job && state === "DELIVERED")) {
    finish(undefined, peer);
  } else if (["LEFT", "EXPIRED", "FAILED", "CANCELLED"].includes(state)) {
    const outcome = { id, state, peer, reason, attempts };
    finish(new PeerLinkError(state, `${id} ended as ${state} for ${peer}${reason ? `: ${reason}` : ""}`, { hint: "send a new message if it is still needed", outcome }));
  }
}
