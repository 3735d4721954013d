import { labelledUtf8 } from "./charset.js";
import { isTransient, PeerLinkError } from "./errors.js";
import { backoff, sleep } from "./time.js";

/** @import { SendOptions, Sent } from "./messages.js" */

/** @typedef {AsyncIterable<string | Uint8Array> | Iterable<string | Uint8Array>} Chunks bytes are UTF-8 */
/** @typedef {Omit<SendOptions, "orderKey"> & {signal?: AbortSignal}} StreamOptions */
/** @typedef {"open" | "done" | "aborted"} StreamState */

/**
 * @typedef {object} Host
 * @property {(content: string, options: SendOptions) => Promise<Sent>} send
 * @property {import("./http.js").HttpApi} http
 * @property {() => number | undefined} bodyBytesMax
 * @property {() => PeerLinkError | undefined} failure why the client has ended
 * @property {number} [keepAliveMs] the longest pause between two edits
 */

// The first branch skips another parameter's quoted value.
const PARAMETERS = /"(?:[^"\\]|\\.)*"|;\s*stream=(?:"((?:[^"\\]|\\.)*)"|([^;\s]*))/gi;
const INTERVAL_MS = 250;
/** A third of the silence after which a timeline shows a stream as interrupted. */
const KEEP_ALIVE_MS = 10_000;
const VERSIONS_PER_MS = 1_000;
const BYTES_PER_MS = (64 << 10) / 1_000;
/** No router accepts a larger body. */
const BODY_BYTES_MAX = 1 << 20;
const CONTENT_TYPE_LENGTH_MAX = 127 - "; stream=aborted".length;
/** How long an aborted stream waits out an outage to record its end. */
const ABORT_TIMEOUT_MS = 60_000;
const encoder = new TextEncoder();

/**
 * @param {string} contentType
 * @returns {StreamState | undefined} undefined unless the message was streamed
 */
export function streamState(contentType) {
  const values = [...contentType.matchAll(PARAMETERS)].flatMap(([, quoted, plain]) => quoted?.replace(/\\(.)/g, "$1") ?? plain ?? []);
  const state = values.at(-1)?.toLowerCase();
  return state === "open" || state === "done" || state === "aborted" ? state : undefined;
}

/** Writes a message whose text grows: a send with the first chunk, and then paced edits. A slow router never delays the producer. */
export class Stream {
  #host;
  #type;
  #options;
  #signal;
  /** @type {string | undefined} */
  #first;
  #text = "";
  #bytes = 0;
  /** @type {StreamState} */
  #state = "open";
  /** @type {{cause: unknown, at: number} | undefined} */
  #failure;
  #changed = () => {};
  /** The start of this attempt, plus the number of its edits. Every edit of a later attempt therefore has a higher version. */
  #version = Date.now() * VERSIONS_PER_MS;
  #hasEdited = false;
  /** A send may have been stored although it failed. */
  #mayBeStored = false;
  #nextEditAt = 0;

  /**
   * @param {Host} host
   * @param {StreamOptions} options
   */
  constructor(host, { signal, contentType = "text/plain; charset=utf-8", idempotencyKey, ...options }) {
    this.#host = host;
    this.#signal = signal;
    this.#type = labelledUtf8(contentType).replace(PARAMETERS, (match) => (match.startsWith(";") ? "" : match));
    if (this.#type.length > CONTENT_TYPE_LENGTH_MAX) throw new RangeError(`the content type of a stream can have at most ${CONTENT_TYPE_LENGTH_MAX} characters`);
    const key = idempotencyKey || crypto.getRandomValues(new Uint32Array(4)).join("-");
    this.#options = { ...options, idempotencyKey: key, contentType: `${this.#type}; stream=open` };
  }

  /** @param {Chunks} chunks */
  async run(chunks) {
    if (this.#signal?.aborted) throw this.#signal.reason;
    const abort = () => this.#abort(this.#signal?.reason);
    this.#signal?.addEventListener("abort", abort);
    void this.#produce(typeof chunks === "string" ? [chunks] : chunks);
    try {
      return await this.#write();
    } catch (error) {
      throw this.#abort(error);
    } finally {
      this.#signal?.removeEventListener("abort", abort);
    }
  }

  /**
   * Returns the stream's first failure.
   * @param {unknown} cause
   */
  #abort(cause) {
    this.#failure ??= { cause, at: performance.now() };
    this.#state = "aborted";
    this.#changed();
    return this.#failure.cause;
  }

  /** @param {Chunks} chunks */
  async #produce(chunks) {
    const decoder = new TextDecoder();
    // The first half of a surrogate pair waits for the second.
    let heldBack = "";
    try {
      for await (const chunk of chunks) {
        if (this.#failure) return;
        if (typeof chunk !== "string" && !(chunk instanceof Uint8Array)) throw new TypeError("a chunk must be a string or a Uint8Array");
        const joined = heldBack + (typeof chunk === "string" ? chunk : decoder.decode(chunk, { stream: true }));
        heldBack = /[\ud800-\udbff]$/.test(joined) ? joined.slice(-1) : "";
        this.#append(joined.slice(0, joined.length - heldBack.length));
      }
      if (this.#failure) return;
      this.#append(heldBack + decoder.decode());
      this.#state = "done";
    } catch (cause) {
      this.#abort(cause);
    }
  }

  /** @param {string} chunk */
  #append(chunk) {
    const limit = this.#host.bodyBytesMax() ?? BODY_BYTES_MAX;
    this.#bytes += encoder.encode(chunk).length;
    if (this.#bytes > limit) throw new PeerLinkError("BODY_TOO_LARGE", `the text has outgrown ${limit} bytes`, { hint: "continue in a second message" });
    this.#first ??= chunk;
    this.#text += chunk;
    this.#changed();
  }

  /**
   * @param {() => boolean} condition
   * @param {number} [limitMs]
   */
  async #until(condition, limitMs) {
    let isOver = false;
    const timer = limitMs && setTimeout(() => ((isOver = !this.#host.failure()), this.#changed()), limitMs);
    while (!condition() && !isOver) await new Promise((resolve) => (this.#changed = () => resolve(undefined)));
    clearTimeout(timer);
  }

  async #write() {
    await this.#until(() => this.#first !== undefined || this.#failure !== undefined);
    const first = this.#first;
    if (first === undefined) throw this.#failure?.cause;
    const sent = await this.#retry(() => this.#send(first));
    /** @type {{text: string, state: StreamState}} */
    let written = { text: first, state: "open" };
    while (written.state === "open") {
      await this.#until(() => this.#state !== "open" || this.#text !== written.text, this.#host.keepAliveMs ?? KEEP_ALIVE_MS);
      try {
        written = await this.#retry(() => this.#edit(sent.id));
      } catch (error) {
        this.#abort(error);
        if (!(error instanceof PeerLinkError && error.code === "STREAM_SUPERSEDED")) await this.#retry(() => this.#abortStored(sent.id));
        throw error;
      }
    }
    if (written.state === "aborted") throw this.#failure?.cause;
    return sent;
  }

  /** @param {string} first */
  async #send(first) {
    if (this.#failure && this.#nextEditAt > 0 && !this.#mayBeStored) throw this.#failure.cause;
    this.#pace(first);
    try {
      return await this.#host.send(first, this.#options);
    } catch (error) {
      this.#mayBeStored ||= error instanceof PeerLinkError && error.code === "OUTCOME_UNKNOWN";
      throw error;
    }
  }

  /**
   * Writes the current text and state, and returns them.
   * @param {string} id
   */
  async #edit(id) {
    for (;;) {
      await sleep(Math.max(0, Math.ceil(this.#nextEditAt - performance.now())));
      const written = { text: this.#text, state: this.#state };
      this.#pace(written.text);
      const options = { contentType: `${this.#type}; stream=${written.state}`, version: ++this.#version };
      if (this.#isApplied(await this.#host.http.edit(id, written.text, options))) return written;
    }
  }

  /**
   * Ends the stream with the text that the routers have.
   * @param {string} id
   */
  async #abortStored(id) {
    for (;;) {
      const options = { contentType: `${this.#type}; stream=aborted`, version: ++this.#version, abortStream: true };
      if (this.#isApplied(await this.#host.http.edit(id, "", options))) return;
    }
  }

  /**
   * Returns false if the edit must be repeated, and throws if a later attempt has taken over.
   * @param {{version?: number, ignored?: boolean}} result
   */
  #isApplied({ version = 0, ignored }) {
    if (!ignored) return (this.#hasEdited = true);
    // An attempt cannot have started in the future, so its clock differs from this one and says nothing about the order.
    const isFromFastClock = !this.#hasEdited && version > Date.now() * VERSIONS_PER_MS;
    if (version > this.#version && !isFromFastClock) {
      throw new PeerLinkError("STREAM_SUPERSEDED", "a later attempt has taken over the message", { hint: "leave the message to that attempt" });
    }
    this.#version = version + VERSIONS_PER_MS;
    return false;
  }

  /** @param {string} text that is about to be written */
  #pace(text) {
    this.#nextEditAt = performance.now() + Math.max(INTERVAL_MS, encoder.encode(text).length / BYTES_PER_MS);
  }

  /**
   * Repeats a call after a temporary error.
   * @template T
   * @param {() => Promise<T>} call
   */
  async #retry(call) {
    for (let failures = 0; ; failures++) {
      try {
        return await call();
      } catch (error) {
        const isOverdue = this.#failure && performance.now() - this.#failure.at > ABORT_TIMEOUT_MS;
        if (!(error instanceof PeerLinkError && isTransient(error)) || isOverdue) throw error;
        const ended = this.#host.failure();
        if (ended) throw ended;
        await sleep(error.retryAfterMs ?? backoff(failures, INTERVAL_MS, 5_000));
      }
    }
  }
}
