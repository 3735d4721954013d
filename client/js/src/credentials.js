import { PeerLinkError } from "./errors.js";
import { backoff, sleep } from "./time.js";

/** The current token, shared by the session and the HTTP requests. While no token is accepted, the token function is called with backoff. */
export class Credentials {
  #source;
  #limits;
  /** @type {Promise<string> | undefined} the last call of the token function */
  #call;
  /** @type {string | undefined} */
  #current;
  /** Whether the last call failed, or a router rejected its token. */
  #stale = false;
  #failures = 0;
  #renewAt = 0;
  /** @type {{name: string, token: string | undefined} | undefined} a client's peer, and the last token that is known to be that peer's */
  #owner;

  /**
   * @param {import("./options.js").Options["token"]} source
   * @param {import("./options.js").Limits} limits
   */
  constructor(source, limits) {
    this.#source = source;
    this.#limits = limits;
  }

  /** Whether another token can be obtained. */
  get renewable() {
    return typeof this.#source === "function";
  }

  async get() {
    if (typeof this.#source !== "function") return this.#source;
    if (this.#stale && performance.now() >= this.#renewAt) this.#call = undefined;
    return (this.#call ??= this.#renew(this.#source));
  }

  /** @param {string} name the peer of the current token, to which all later tokens must belong */
  bindTo(name) {
    if (this.renewable) this.#owner = { name, token: this.#current };
  }

  /**
   * Rejects the token of another peer, which the token function returns once the application has another user.
   * @param {string | undefined} token
   * @param {() => Promise<unknown>} identify asks a router whose token it is
   */
  async requireOwner(token, identify) {
    if (!token || !this.#owner || token === this.#owner.token) return;
    const { name } = this.#owner;
    if (Object(await identify()).name !== name) {
      throw new PeerLinkError("BAD_TOKEN", `the token function returned a token that is not ${name}'s`, { hint: "close this client, and connect one for the other user" });
    }
    this.#owner.token = token;
  }

  /** @param {string | undefined} token */
  accepted(token) {
    if (token === this.#current && !this.#stale) this.#failures = 0;
  }

  /** @param {string | undefined} token */
  rejected(token) {
    if (token === this.#current && !this.#stale) this.#backOff();
  }

  /** @param {() => string | Promise<string>} source */
  async #renew(source) {
    this.#stale = false;
    this.#current = undefined;
    const ended = new AbortController();
    const timeout = sleep(this.#limits.requestTimeoutMs, ended.signal).then(() => Promise.reject(new Error("it did not return in time")));
    try {
      const token = await Promise.race([timeout, (async () => source())()]);
      // A function may return nothing until its user has signed in.
      if (!token) this.#backOff();
      return (this.#current = token);
    } catch (cause) {
      this.#backOff();
      throw new PeerLinkError("TOKEN_UNAVAILABLE", "the token function failed", { hint: "the function's error is in cause", retryable: true, cause });
    } finally {
      ended.abort();
    }
  }

  // The first failure is not delayed, because tokens expire routinely.
  #backOff() {
    const { reconnectMinMs, reconnectMaxMs } = this.#limits;
    this.#stale = true;
    this.#renewAt = this.#failures++ === 0 ? 0 : performance.now() + backoff(this.#failures - 2, reconnectMinMs, reconnectMaxMs);
  }
}
