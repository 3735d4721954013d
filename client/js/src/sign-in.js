import { deviceLabel } from "./device-label.js";
import { isTransient, PeerLinkError } from "./errors.js";
import { SignInRouters } from "./sign-in-routers.js";
import { providerResponse } from "./sign-in-urls.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { NewSignIn, SignInMethod, SignInPreview } from "./results.js" */

/**
 * A part of the Web Storage interface. The methods may return promises.
 * @typedef {object} SignInStorage
 * @property {(key: string) => string | null | undefined | Promise<string | null | undefined>} getItem
 * @property {(key: string, value: string) => unknown} setItem
 * @property {(key: string) => unknown} removeItem
 */

/**
 * @typedef {object} SignInOptions
 * @property {string | string[]} url the web port of one or several routers
 * @property {SignInStorage} [storage] keeps a sign-in while the browser is at the provider; the default is `sessionStorage`
 * @property {typeof fetch} [fetch] replaces `globalThis.fetch`
 * @property {number} [timeoutMs] how long a request is repeated
 * @property {number} [attemptTimeoutMs] how long one router may take to respond
 */

/**
 * A sign-in that has left for the provider. `router` is the one that may have exchanged its code.
 * @typedef {{issuer: string, redirectUri: string, state: string, verifier: string, key: string, returnTo?: string, invitation?: string, router?: string}} Started
 */

const STORAGE_KEY = "peerlink.sign-in";

/** Returns a random idempotency key for `redeemLink`. Unlike `crypto.randomUUID`, it works on a page without HTTPS. */
export function newSignInKey() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Signs a user in with a link or through a provider. It needs no token, and its results have one for `connect`. */
export class SignInApi {
  #routers;
  #customStorage;

  /** @param {SignInOptions} options */
  constructor({ url, storage, fetch, timeoutMs, attemptTimeoutMs, ...unknown }) {
    reportUnknown("SignInApi", unknown);
    this.#routers = new SignInRouters({ url, fetch, timeoutMs, attemptTimeoutMs });
    this.#customStorage = storage;
  }

  /**
   * Lists the issuers that sign users in. Each accepts links, and one with a `provider` also accepts `start`. `history` identifies the
   * cluster's data, and differs in a cluster that started empty or was restored.
   * @param {{signal?: AbortSignal}} [options]
   * @returns {Promise<{issuers: SignInMethod[], history?: string}>}
   */
  async methods({ signal, ...unknown } = {}) {
    reportUnknown("methods", unknown);
    return this.#result("GET", "/v1/sign-in-methods", { signal });
  }

  /**
   * Names the user of a link, and leaves the link unused. It rejects as `redeemLink` would.
   * @param {string} secret
   * @param {{signal?: AbortSignal}} [options]
   * @returns {Promise<SignInPreview>}
   */
  async previewLink(secret, { signal, ...unknown } = {}) {
    reportUnknown("previewLink", unknown);
    return this.#result("POST", "/v1/sign-ins/preview", { json: { link: secret }, signal });
  }

  /**
   * Uses a link. It rejects with BAD_SIGN_IN if the link is unknown, used, expired or revoked.
   * @param {string} secret
   * @param {{displayName?: string, label?: string, idempotencyKey?: string, signal?: AbortSignal}} [options] for one hour, a repeat with the
   *     same `idempotencyKey` gets the same token. The key must be random and secret; the default is a new one.
   * @returns {Promise<NewSignIn>}
   */
  async redeemLink(secret, { displayName, label = deviceLabel(), idempotencyKey, signal, ...unknown } = {}) {
    reportUnknown("redeemLink", unknown);
    const json = { link: secret, display_name: displayName, label };
    return this.#result("POST", "/v1/sign-ins", { json, key: idempotencyKey || newSignInKey(), signal });
  }

  /**
   * Asks for a link by mail, from an issuer that has `mail`. It resolves whether or not the address is a user's.
   * @param {string} issuer
   * @param {string} address
   * @param {{signal?: AbortSignal}} [options]
   */
  async requestMail(issuer, address, { signal, ...unknown } = {}) {
    reportUnknown("requestMail", unknown);
    await this.#result("POST", "/v1/sign-ins/mail", { json: { issuer, address }, signal });
  }

  /**
   * Returns the sign-in that `http.signIns.remember` has kept in this browser, if any. It rejects with BAD_TOKEN if that sign-in has ended.
   * @param {{signal?: AbortSignal}} [options]
   * @returns {Promise<{name: string, token: string} | undefined>}
   */
  async restore({ signal, ...unknown } = {}) {
    reportUnknown("restore", unknown);
    return this.#result("POST", "/v1/sign-ins/cookie", { signal });
  }

  /** Makes the kept sign-in unusable in this browser. It needs no network. */
  static forget() {
    if (globalThis.document) globalThis.document.cookie = "__Host-peerlink-tail=; Secure; Path=/; Max-Age=0";
  }

  /**
   * Begins a sign-in through an issuer's provider, in place of any unfinished one. Send the browser to the resulting `url`.
   * @param {string} issuer
   * @param {{redirectUri?: string, returnTo?: string, invitation?: string, chooseAccount?: boolean, signal?: AbortSignal}} [options] `redirectUri` must be registered with the provider; the
   *     default is the page's address without its query and fragment. `returnTo` stays in the storage, and `finish` returns it.
   *     `invitation` is the secret of a link for new users, which admits a user who has no account. With `chooseAccount`, the provider asks
   *     who is signing in even if it remembers a login.
   * @returns {Promise<{url: string}>}
   */
  async start(issuer, { redirectUri = pageAddress("redirectUri").replace(/[?#].*/, ""), returnTo, invitation, chooseAccount, signal, ...unknown } = {}) {
    reportUnknown("start", unknown);
    /** @type {{url: string, state: string, verifier: string}} */
    const { url, state, verifier } = await this.#result("POST", "/v1/sign-ins/start", { json: { issuer, redirect_uri: redirectUri }, signal });
    await this.#save({ issuer, redirectUri, state, verifier, key: newSignInKey(), returnTo, invitation });
    return { url: chooseAccount ? `${url}&prompt=${promptOf(url)}` : url };
  }

  /**
   * Completes a sign-in on the page to which the provider has returned the browser. It resolves with undefined, and sends nothing, unless
   * the address answers the last `start` with this storage. After a temporary failure, the call can be repeated.
   * @param {string | URL} [url] the default is the page's address
   * @param {{label?: string, signal?: AbortSignal}} [options]
   * @returns {Promise<(NewSignIn & {returnTo?: string}) | undefined>}
   */
  async finish(url = pageAddress("url"), { label = deviceLabel(), signal, ...unknown } = {}) {
    reportUnknown("finish", unknown);
    const response = providerResponse(url);
    const started = response && (await this.#started(response.state));
    if (!response || !started) return undefined;
    if (response.error) {
      await this.#forget(started);
      throw providerRefusal(response.error);
    }
    const { issuer, redirectUri, verifier, key, returnTo, invitation } = started;
    const json = { issuer, redirect_uri: redirectUri, code: response.code, verifier, label };
    const only = await this.#routerFor(started, signal);
    const post = (/** @type {object} */ further) => /** @type {Promise<NewSignIn>} */ (this.#result("POST", "/v1/sign-ins", { json: { ...json, ...further }, key, only, signal }));
    const signIn = await post({ iss: response.iss, invitation })
      // During a rolling upgrade, a router of version 0.8.0 knows neither field.
      .catch((error) => (error?.code === "BAD_REQUEST" && error.message.includes("unknown field") ? post({}) : Promise.reject(error)))
      .catch(async (error) => {
        if (!isTransient(error) && !signal?.aborted) await this.#forget(started);
        throw error;
      });
    await this.#forget(started);
    return { ...signIn, returnTo };
  }

  /**
   * A provider accepts a code once, and only the router that has exchanged it can answer a repeat. A browser cannot tell a dead router
   * from a lost response, so a harmless request finds a running one first.
   * @param {Started} started
   * @param {AbortSignal | undefined} signal
   */
  async #routerFor(started, signal) {
    if (this.#routers.has(started.router)) return started.router;
    const { router } = await this.#routers.call("GET", "/v1/sign-in-methods", { signal });
    // A concurrent call may have chosen meanwhile.
    const latest = await this.#started(started.state);
    if (this.#routers.has(latest?.router)) return latest?.router;
    if (latest) await this.#save({ ...latest, router });
    return router;
  }

  /**
   * @template T
   * @param {string} method
   * @param {string} path
   * @param {import("./sign-in-routers.js").Call} call
   */
  async #result(method, path, call) {
    return /** @type {T} */ ((await this.#routers.call(method, path, call)).result);
  }

  /** Links work without a storage, and reading `sessionStorage` throws where it is blocked. */
  get #storage() {
    // Node.js has one sessionStorage for the whole process, which a server's users must not share.
    const storage = this.#customStorage ?? (globalThis.location && globalThis.sessionStorage);
    if (!storage) throw new TypeError("only a page has a default storage; pass the option storage");
    return storage;
  }

  /** @param {Started} started */
  async #save(started) {
    await this.#storage.setItem(STORAGE_KEY, JSON.stringify(started));
  }

  /**
   * @param {string} state
   * @returns {Promise<Started | undefined>}
   */
  async #started(state) {
    const saved = await this.#storage.getItem(STORAGE_KEY);
    try {
      const started = JSON.parse(saved ?? "");
      return started.state === state ? started : undefined;
    } catch {
      return undefined;
    }
  }

  /** @param {Started} started */
  async #forget({ state }) {
    if (await this.#started(state)) await this.#storage.removeItem(STORAGE_KEY);
  }
}

/**
 * OpenID Connect requires every provider to support `login`, and several refuse `select_account`. Google supports only the latter.
 * @param {string} url the login page
 */
function promptOf(url) {
  return new URL(url).hostname === "accounts.google.com" ? "select_account" : "login";
}

/** @param {string} parameter the one that replaces the address outside of a page */
function pageAddress(parameter) {
  if (!globalThis.location) throw new TypeError(`this runtime has no location; pass ${parameter}`);
  return globalThis.location.href;
}

/** @param {string} error the parameter `error` of the provider's response */
function providerRefusal(error) {
  if (error === "access_denied") {
    return new PeerLinkError("SIGN_IN_DENIED", "the user or the provider declined the sign-in", { hint: "start the sign-in again" });
  }
  const name = /^[a-z_]{1,40}$/.test(error) ? error : "an error";
  return new PeerLinkError("PROVIDER_UNAVAILABLE", `the provider answered with ${name}`, { hint: "start the sign-in again; if that fails, ask an operator" });
}
