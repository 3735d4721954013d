import { decodeText } from "../charset.js";
import { fromBase64 } from "../messages.js";
import { editWithVersion } from "../stream.js";
import { relayEdit, relaySend } from "./relay.js";
import { RepeatedCalls } from "./repeated-calls.js";

/** @import { Repetition } from "./repeated-calls.js" */

/** Passes a timeline's sends and changes to the routers or to the application, and repeats them. Its callers keep the order. */
export class Writer {
  #host;
  #to;
  #relay;
  #calls;

  /**
   * @param {import("./timeline.js").Host} host
   * @param {string} to
   * @param {Pick<import("./timeline.js").TimelineOptions, "send" | "edit">} relay
   */
  constructor(host, to, relay) {
    for (const [name, value] of Object.entries(relay)) {
      if (value !== undefined && typeof value !== "function") throw new TypeError(`${name} must be a function`);
    }
    this.#host = host;
    this.#to = to;
    this.#relay = relay;
    this.#calls = new RepeatedCalls(host.stalled);
  }

  get sendsThroughApplication() {
    return this.#relay.send !== undefined;
  }

  /**
   * @param {import("./pending.js").PendingMessage} message
   * @param {import("../messages.js").SendOptions} options
   * @param {Repetition} repetition
   */
  send({ key, body, text, contentType, headers, inReplyTo }, options, repetition) {
    const { send } = this.#relay;
    // The session itself resends a request during an outage.
    if (!send) return this.#calls.run(() => this.#host.send(this.#to, body, options), { ...repetition, onlyAtLimits: true });
    const message = { to: this.#to, text, body, contentType, headers, inReplyTo, idempotencyKey: options.idempotencyKey ?? key };
    return this.#calls.run(() => relaySend(send, message, this.#host.timeoutMs), repetition);
  }

  /**
   * @param {import("./changes.js").Change} change
   * @param {Repetition} repetition
   */
  change(change, repetition) {
    return this.#calls.run(() => this.#request(change), repetition);
  }

  wake() {
    this.#calls.wake();
  }

  close() {
    this.#calls.close();
  }

  /**
   * @param {import("./changes.js").Change} change
   * @returns {Promise<unknown>}
   */
  #request(change) {
    const { http, timeoutMs } = this.#host;
    const { id } = change;
    if (change.type === "retract") return http.retract(id);
    if (change.type !== "edit") return http[change.type](id, change.key);
    const body = fromBase64(change.body);
    const text = decodeText(body, "");
    const { version } = change;
    return this.#relay.edit ? relayEdit(this.#relay.edit, { id, text, body, version }, timeoutMs) : editWithVersion(http, id, change.isText ? text : body, { version });
  }
}
