import { fromRouter, outcomeUnknown, PeerLinkError, unavailable } from "./errors.js";
import { number, toSent } from "./messages.js";
import { toScheduled } from "./schedules.js";

const LARGE_FILES = "store the content elsewhere and send a reference; see docs/large-files.md";

/** @import { Outcomes, Outgoing } from "./wire.js" */

/**
 * @typedef {object} Entry
 * @property {Outgoing} request
 * @property {number} bytes
 * @property {number} bodyBytes
 * @property {(() => boolean) | undefined} isWanted while it holds, a written request waits for its outcome beyond the timeout
 * @property {boolean} startsFrame
 * @property {(result: unknown) => void} resolve
 * @property {(error: PeerLinkError) => void} reject
 * @property {ReturnType<typeof setTimeout>} timer
 */

/** @typedef {{request: Outgoing, bytes?: number, bodyBytes?: number, isWanted?: () => boolean}} Item */

const FRAME_REQUESTS_MAX = 500;
const FRAME_BYTES_MAX = 256 << 10;
/** A router splits a frame into log commands of 256 KiB. These limits leave room for the fields that it adds to each request. */
const BATCH_REQUESTS_MAX = 100;
const BATCH_BYTES_MAX = 192 << 10;
const UTF8_BYTES_PER_CHARACTER = 3;
/** A transfer that has restarted this often may never complete, so its progress no longer postpones timeouts. */
const RESTARTS_MAX = 3;
const WANTED_CHECK_MS = 100;

/** Holds requests until their outcomes arrive. A request gets its sequence when it is first written, and keeps it. */
export class Outbox {
  #connection;
  #limits;
  /** @type {Set<Entry>} */
  #waiting = new Set();
  /** @type {Map<number, Entry>} */
  #unsettled = new Map();
  #nextSequence = 1;
  #nextToWrite = 1;
  #bytes = 0;
  #flushScheduled = false;
  #progressAt = -Infinity;
  /** Streams on which requests were resent since the last outcome. */
  #restarts = 0;

  /**
   * @param {import("./connection.js").Connection} connection
   * @param {import("./options.js").Limits} limits
   */
  constructor(connection, limits) {
    this.#connection = connection;
    this.#limits = limits;
  }

  get size() {
    return this.#waiting.size + this.#unsettled.size;
  }

  /** The highest sequence up to which all outcomes have arrived. */
  get settled() {
    return this.#nextSequence - this.#unsettled.size - 1;
  }

  /**
   * @param {Item} item
   * @param {boolean} [startsFrame]
   * @returns {Promise<unknown>} a Sent for a send, or a Scheduled if it has a schedule
   */
  submit({ request, bytes = 0, bodyBytes = 0, isWanted }, startsFrame = false) {
    const { maxOutboxRequests, maxOutboxBytes, requestTimeoutMs } = this.#limits;
    return new Promise((resolve, reject) => {
      if (bytes > maxOutboxBytes) throw new PeerLinkError("BODY_TOO_LARGE", "the message is larger than maxOutboxBytes", { hint: `raise that option, or ${LARGE_FILES}` });
      if (this.size >= maxOutboxRequests || this.#bytes + bytes > maxOutboxBytes) {
        throw new PeerLinkError("OUTBOX_FULL", "too many requests await their outcome", { hint: "await earlier sends", retryable: true });
      }
      /** @type {Entry} */
      const entry = { request, bytes, bodyBytes, isWanted, startsFrame, resolve, reject, timer: setTimeout(() => this.#timeOut(entry), requestTimeoutMs) };
      this.#waiting.add(entry);
      this.#bytes += bytes;
      if (!this.#flushScheduled) queueMicrotask(() => this.#flush());
      this.#flushScheduled = true;
    });
  }

  /**
   * Submits as many of the first items as a router applies at one instant, and at least one. A rate limit that refuses one of them also
   * refuses the later ones.
   * @param {Iterable<Item & {bytes: number, bodyBytes: number}>} items
   */
  submitBatch(items) {
    const { maxOutboxRequests, maxOutboxBytes } = this.#limits;
    const window = Math.min(maxOutboxRequests, this.#connection.attached?.unsettled_requests_max ?? 0);
    const countMax = Math.min(BATCH_REQUESTS_MAX, window - this.size);
    let room = Math.min(BATCH_BYTES_MAX, maxOutboxBytes - this.#bytes);
    const batch = [];
    for (const item of items) {
      room -= item.bodyBytes + (item.bytes - item.bodyBytes) * UTF8_BYTES_PER_CHARACTER;
      if (batch.length > 0 && (batch.length >= countMax || room < 0)) break;
      batch.push(item);
    }
    return batch.map((item, index) => this.submit(item, index === 0 && batch.length > 1));
  }

  /** Writes all unsettled requests to a new stream. */
  resend() {
    if (this.#unsettled.size > 0) this.#restarts++;
    this.#nextToWrite = this.settled + 1;
    this.#flush();
  }

  /** Postpones the timeouts, because the requests or their outcomes wait behind data that is moving. */
  progressed() {
    if (this.#restarts < RESTARTS_MAX) this.#progressAt = performance.now();
  }

  /** @param {Outcomes} outcomes */
  settle({ runs = [] }) {
    // A frame without runs is the heartbeat of a router that is receiving a large frame.
    if (runs.length > 0) this.#restarts = 0;
    this.progressed();
    for (const run of runs) {
      if (run.refused?.code === "SEQUENCE_GAP") {
        this.#connection.reconnect(fromRouter(run.refused));
        return;
      }
      for (let index = 0; index < run.count; index++) {
        const sequence = number(run.first_sequence) + index;
        const entry = this.#unsettled.get(sequence);
        if (!entry) continue;
        this.#unsettled.delete(sequence);
        this.#release(entry);
        if (run.refused?.code === "SEQUENCE_FORGOTTEN") entry.reject(outcomeUnknown("the router has discarded its outcome"));
        else if (run.refused) entry.reject(fromRouter(run.refused));
        else if (run.scheduled) entry.resolve(toScheduled(run.scheduled));
        else entry.resolve(run.sent && toSent(run.sent, index));
      }
    }
    this.#flush();
  }

  /**
   * Gives up the requests that were written, and numbers the others from 1.
   * @param {string} reason
   */
  forgetIncarnation(reason) {
    for (const entry of this.#unsettled.values()) this.#release(entry).reject(outcomeUnknown(reason));
    this.#unsettled.clear();
    this.#nextSequence = this.#nextToWrite = 1;
  }

  /** @param {PeerLinkError} error */
  fail(error) {
    this.forgetIncarnation(error.message);
    for (const entry of this.#waiting) this.#release(entry).reject(error);
    this.#waiting.clear();
  }

  #flush() {
    this.#flushScheduled = false;
    const { attached } = this.#connection;
    if (!attached) return;
    for (const entry of this.#waiting) {
      if (this.#unsettled.size >= attached.unsettled_requests_max) break;
      this.#waiting.delete(entry);
      if (entry.bodyBytes <= attached.body_bytes_max) this.#unsettled.set(this.#nextSequence++, entry);
      else this.#release(entry).reject(new PeerLinkError("BODY_TOO_LARGE", `the body exceeds ${attached.body_bytes_max} bytes`, { hint: LARGE_FILES }));
    }
    const end = Math.min(this.#nextSequence, this.settled + 1 + attached.unsettled_requests_max);
    while (this.#nextToWrite < end) this.#writeFrame(end);
  }

  /** @param {number} end the first sequence not to write */
  #writeFrame(end) {
    const first = this.#nextToWrite;
    const requests = [];
    for (let bytes = 0; this.#nextToWrite < end && requests.length < FRAME_REQUESTS_MAX; this.#nextToWrite++) {
      const entry = /** @type {Entry} */ (this.#unsettled.get(this.#nextToWrite));
      bytes += entry.bytes;
      if (requests.length > 0 && (entry.startsFrame || bytes > FRAME_BYTES_MAX)) break;
      requests.push(entry.request);
    }
    this.#connection.send({ requests: { first_sequence: String(first), lowest_unsettled: String(this.settled + 1), requests } });
  }

  /** @param {Entry} entry */
  #timeOut(entry) {
    const remainingMs = this.#progressAt + this.#limits.requestTimeoutMs - performance.now();
    if (remainingMs > 0) {
      entry.timer = setTimeout(() => this.#timeOut(entry), remainingMs);
    } else if (this.#waiting.delete(entry)) {
      this.#release(entry).reject(unavailable("the request timed out before it was sent", this.#connection.lastError));
    } else if (entry.isWanted?.()) {
      entry.timer = setTimeout(() => this.#timeOut(entry), WANTED_CHECK_MS);
    } else {
      // It stays in the outbox, because later sequences cannot be applied without it.
      entry.reject(outcomeUnknown("no outcome arrived in time", this.#connection.lastError));
    }
  }

  /** @param {Entry} entry */
  #release(entry) {
    clearTimeout(entry.timer);
    this.#bytes -= entry.bytes;
    return entry;
  }
}
