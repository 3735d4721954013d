import { decodeText } from "../charset.js";
import { fromBase64 } from "../messages.js";
import { OrderedCalls } from "./ordered-calls.js";
import { relayEdit, relaySend } from "./relay.js";

/** Passes a timeline's sends and changes to the routers or to the application, in order. */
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
    this.#calls = new OrderedCalls(host.stalled);
  }

  get relaysSends() {
    return this.#relay.send !== undefined;
  }

  /**
   * @param {import("./pending.js").PendingMessage} message
   * @param {import("../messages.js").SendOptions} options
   * @param {number} repeatUntil
   */
  send({ key, body, text, contentType, headers, inReplyTo }, options, repeatUntil) {
    const { send } = this.#relay;
    if (!send) return this.#host.send(this.#to, body, options, options.idempotencyKey ? this : undefined);
    const message = { to: this.#to, text, body, contentType, headers, inReplyTo, idempotencyKey: options.idempotencyKey ?? key };
    return this.#calls.run(() => relaySend(send, message, this.#host.timeoutMs), repeatUntil);
  }

  /** @param {import("./changes.js").Change} change */
  change(change) {
    return this.#calls.run(() => this.#request(change));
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
    return this.#relay.edit ? relayEdit(this.#relay.edit, { id, text, body }, timeoutMs) : http.edit(id, change.isText ? text : body);
  }
}
