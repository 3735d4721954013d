import { isTransient, PeerLinkError } from "./errors.js";
import { checkedSegment } from "./options.js";

/** @import { SignIn, SignInLink } from "./results.js" */

const SIGN_OUT_ATTEMPTS = 3;

/** This user's sign-ins. Get it from `http.signIns`. The clients of a sign-in that ends close with BAD_TOKEN. */
export class SignIns {
  #http;

  /** @param {import("./http.js").HttpApi} http */
  constructor(http) {
    this.#http = http;
  }

  /**
   * Lists the sign-ins, oldest first.
   * @returns {Promise<{sign_ins: SignIn[]}>}
   */
  async list() {
    return this.#http.request("GET", "/v1/sign-ins");
  }

  /**
   * @param {string} id
   * @returns {Promise<void>}
   */
  async end(id) {
    return this.#http.request("DELETE", `/v1/sign-ins/${checkedSegment("id", id)}`);
  }

  /**
   * Ends every sign-in, including this one. It also ends the user's links, and the API tokens that its sign-ins created.
   * @returns {Promise<void>}
   */
  async endAll() {
    return this.#http.request("DELETE", "/v1/sign-ins");
  }

  /**
   * Ends this sign-in, and also succeeds if it has already ended. After a lost response, it asks the next router.
   * @returns {Promise<void>}
   */
  async signOut() {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#http.request("DELETE", "/v1/me/sign-in");
      } catch (error) {
        if (error instanceof PeerLinkError && error.code === "BAD_TOKEN") return;
        if (!isTransient(error) || attempt === SIGN_OUT_ATTEMPTS) throw error;
      }
    }
  }

  /**
   * Keeps this sign-in in a cookie, from which `SignInApi.restore` gets it back. Only a page of the router's own origin can do so.
   * @returns {Promise<void>}
   */
  async remember() {
    return this.#http.request("PUT", "/v1/me/sign-in/cookie");
  }

  /**
   * Creates a link that signs another device in within 15 minutes. `signInUrl` turns its secret into an address.
   * @returns {Promise<SignInLink & {secret: string}>}
   */
  async linkDevice() {
    return this.#http.request("POST", "/v1/me/sign-in-links");
  }
}
