import { Saved } from "@peerlink/ui/saved.ts";
import { Store } from "@peerlink/ui/store.ts";
import { HttpApi, PeerLinkError } from "peerlink";
import type { Site } from "./site.ts";

/** Selects a page of a list. */
export type PageQuery = { after?: string; limit: number };
type Query = Record<string, string | number | undefined>;

const TOKEN = /plo_[\w-]+/;
const READ_TIMEOUT_MS = 4_000;

/** The operator's access to the cluster. The token lasts as long as the browser tab. */
export class Operator extends Store {
  /** Why a router refused the last token. */
  refusal: unknown;
  /** The names of the peers whose erasures this tab follows, newest first. */
  erasures;
  /** Whether the routers refuse changes by this operator. */
  readOnly = false;
  #site;
  #saved;
  #api;

  constructor(site: Site) {
    super();
    this.#site = site;
    this.#saved = new Saved("sessionStorage", `operator.${site.cluster}`, "");
    this.erasures = new Saved<string[]>("sessionStorage", `erasures.${site.cluster}`, []);
    this.#api = new HttpApi({ url: site.urls, token: this.#saved.value });
  }

  get hasToken() {
    return this.#saved.value !== "";
  }

  /** Whether to show the operator views. The routers check every request. */
  get admitted() {
    return this.hasToken || !this.#site.operatorTokenNeeded;
  }

  /** @param text a sign-in link or a token */
  async signIn(text: string) {
    const token = TOKEN.exec(text)?.[0];
    if (!token) {
      throw new PeerLinkError("OPERATOR_NEEDED", "this is not an operator's link or token", {
        hint: "a token starts with plo_",
      });
    }
    await new HttpApi({ url: this.#site.urls, token }).request("GET", "/v1/cluster");
    this.#use(token);
  }

  /** Takes the token of a link without asking the routers. The first request shows whether they accept it. */
  useLink(link: string) {
    this.#use(TOKEN.exec(link)?.[0] ?? "");
  }

  setReadOnly(readOnly: boolean) {
    if (readOnly === this.readOnly) return;
    this.readOnly = readOnly;
    this.changed();
  }

  signOut() {
    this.#use("");
  }

  get<T>(path: string, query?: Query) {
    return this.#request<T>("GET", path, { query, timeoutMs: READ_TIMEOUT_MS });
  }

  change<T = void>(method: "POST" | "PUT" | "PATCH" | "DELETE", path: string, json?: object) {
    return this.#request<T>(method, path, { json });
  }

  async #request<T>(method: string, path: string, options: { query?: Query; json?: object; timeoutMs?: number }) {
    // A view stops polling only after the next paint, which can be after a sign-out.
    if (!this.admitted) throw new PeerLinkError("OPERATOR_NEEDED", "no operator is signed in");
    const api = this.#api;
    try {
      return await api.request<T>(method, path, options);
    } catch (error) {
      if (error instanceof PeerLinkError && error.code === "OPERATOR_NEEDED" && api === this.#api && this.hasToken) {
        this.#use("", error);
      }
      throw error;
    }
  }

  #use(token: string, refusal?: unknown) {
    this.#saved.value = token;
    this.#api = new HttpApi({ url: this.#site.urls, token });
    this.refusal = refusal;
    this.readOnly = false;
    this.changed();
  }
}
