import { PeerLinkError } from "./errors.js";

/** The current token, shared by the session and the HTTP requests. */
export class Credentials {
  #source;
  /** @type {string | undefined} */
  #current;

  /** @param {import("./options.js").Options["token"]} source */
  constructor(source) {
    this.#source = source;
  }

  async get() {
    if (typeof this.#source !== "function") return this.#source;
    try {
      return (this.#current ??= await this.#source());
    } catch (cause) {
      throw new PeerLinkError("TOKEN_UNAVAILABLE", "the token function failed", { retryable: true, cause });
    }
  }

  /**
   * Forgets a token that a router rejected, and returns whether another one can be obtained.
   * @param {string | undefined} token
   */
  discard(token) {
    if (this.#current === token) this.#current = undefined;
    return typeof this.#source === "function";
  }
}
