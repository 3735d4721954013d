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
 */

const PARAMETER = /;\s*stream=([^;\s]*)/gi;
const INTERVAL_MS = 250;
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
  const state = [...contentType.matchAll(PARAMETER)].at(-1)?.[1].toLowerCase();
  return state === "open" || state === "done" || state === "aborted" ? state : undefined;
}

/**
 * Edits a message with a version, or without one if the routers are too old for versions.
 * @param {import("./http.js").HttpApi} http
 * @param {string} id
 * @param {string | Uint8Array} content
 * @param {{contentType?: string, version?: number}} options
 */
export function editWithVersion(http, id, content, { contentType, version }) {
  return http.edit(id, content, { contentType, version }).catch((error) => {
    if (version === undefined || !["BAD_REQUEST", "UPGRADE_PENDING"].includes(error.code)) throw error;
    return http.edit(id, content, { contentType });
  });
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
  #version = 0;
  #nextEditAt = 0;

  /**
   * @param {Host} host
   * @param {StreamOptions} options
   */
  constructor(host, { signal, contentType = "text/plain; charset=utf-8", idempotencyKey, ...options }) {
    this.#host = host;
    this.#signal = signal;
    this.#type = labelledUtf8(contentType).replace(PARAMETER, "");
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

  /** @param {() => boolean} condition */
  async #until(condition) {
    while (!condition()) await new Promise((resolve) => (this.#changed = () => resolve(undefined)));
  }

  async #write() {
    await this.#until(() => this.#first !== undefined || this.#failure !== undefined);
    const first = this.#first;
    if (first === undefined) throw this.#failure?.cause;
    const sent = await this.#retry(() => (this.#pace(first), this.#host.send(first, this.#options)));
    /** @type {{text: string, state: StreamState}} */
    let written = { text: first, state: "open" };
    while (written.state === "open") {
      await this.#until(() => this.#state !== "open" || this.#text !== written.text);
      try {
        written = await this.#retry(() => this.#edit(sent.id));
      } catch (error) {
        if (this.#state === "aborted" && this.#text === written.text) throw error;
        this.#abort(error);
        this.#text = written.text;
      }
    }
    if (written.state === "aborted") throw this.#failure?.cause;
    return sent;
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
      // With the time as its version, the repeat of a stream overtakes the late edits of the earlier attempt.
      this.#version = Math.max(this.#version + 1, Date.now());
      const options = { contentType: `${this.#type}; stream=${written.state}`, version: this.#version };
      const { version = 0 } = await editWithVersion(this.#host.http, id, written.text, options);
      if (version <= this.#version) return written;
      this.#version = version;
    }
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
