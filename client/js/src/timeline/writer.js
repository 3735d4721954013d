import { decodeText } from "../charset.js";
import { fromBase64, sendRequest } from "../messages.js";
import { relayEdit, relaySend } from "./relay.js";
import { isOutage, isRateLimit, RepeatedCalls } from "./repeated-calls.js";

/** @import { Repetition } from "./repeated-calls.js" */

/** @typedef {Pick<import("./timeline.js").TimelineOptions, "send" | "edit">} Relay the application's functions */

/** Passes a timeline's sends and changes to the routers or to the application, and repeats them. Its callers keep the order. */
export class Writer {
  #host;
  #to;
  #relay;
  #calls;

  /**
   * @param {import("./timeline.js").Host} host
   * @param {string} to
   * @param {Relay} relay
   */
  constructor(host, to, relay) {
    requireFunctions(relay);
    this.#host = host;
    this.#to = to;
    this.#relay = relay;
    this.#calls = new RepeatedCalls(host.stalled);
  }

  /** The functions for a write that begins now. The write keeps them, because later ones may act for another user. */
  get relay() {
    return this.#relay;
  }

  /** @param {Relay} relay */
  replaceRelay(relay) {
    const { send, edit } = this.#relay;
    const replaced = { send: send && (relay.send ?? send), edit: edit && (relay.edit ?? edit) };
    requireFunctions(replaced);
    this.#relay = replaced;
  }

  /**
   * Sends one or more of the first messages once. A message is never stored ahead of one that a rate limit refuses.
   * @param {import("./pending.js").Entry[]} line
   * @returns {Promise<import("../messages.js").Sent>[]}
   */
  send(line) {
    const [{ draft, message, relay }] = line;
    if (!relay.send) return this.#host.sendBatch(this.#requests(line));
    const { text, body, contentType, headers, inReplyTo, thread, mentions } = message;
    const content = { text, body, contentType, headers, inReplyTo, ...(thread && { thread }), ...(mentions && { mentions }) };
    return [relaySend(relay.send, { to: this.#to, ...content, idempotencyKey: draft.options.idempotencyKey ?? draft.key }, this.#host)];
  }

  /**
   * Whether a send waits until this error passes. The session itself resends a request during an outage.
   * @param {unknown} error
   */
  waitsFor(error) {
    return isRateLimit(error) || (this.#relay.send !== undefined && isOutage(error));
  }

  /**
   * @param {() => Promise<void>} attempt throws only errors that a send waits for
   * @param {Repetition} repetition
   */
  repeatSends(attempt, repetition) {
    return this.#calls.run(attempt, repetition);
  }

  /**
   * @param {import("./changes.js").Change} change
   * @param {Relay} relay
   * @param {Repetition} repetition
   */
  change(change, relay, repetition) {
    return this.#calls.run(() => this.#request(change, relay), repetition);
  }

  wake() {
    this.#calls.wake();
  }

  close() {
    this.#calls.close();
  }

  /** @param {import("./pending.js").Entry[]} line */
  *#requests(line) {
    for (const { message, draft } of line) yield sendRequest(this.#to, message.body, draft.options);
  }

  /**
   * @param {import("./changes.js").Change} change
   * @param {Relay} relay
   * @returns {Promise<unknown>}
   */
  #request(change, { edit }) {
    const { http } = this.#host;
    const { id } = change;
    if (change.type === "retract") return http.retract(id);
    if (change.type !== "edit") return http[change.type](id, change.key);
    const body = fromBase64(change.body);
    const text = decodeText(body, "");
    const { version } = change;
    return edit ? relayEdit(edit, { id, text, body, version }, this.#host) : http.edit(id, change.isText ? text : body, { version });
  }
}

/** @param {Relay} relay */
function requireFunctions(relay) {
  for (const [name, value] of Object.entries(relay)) {
    if (value !== undefined && typeof value !== "function") throw new TypeError(`${name} must be a function`);
  }
}
