import { detailsOf } from "@peerlink/ui/errors.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Store, undoAll } from "@peerlink/ui/store.ts";
import { HttpApi, newSignInKey, SignInApi, signInSecret, withoutSignIn } from "peerlink";
import type { Site } from "./connection.ts";
import type { ChatSession } from "./session.ts";
import { forgetUser } from "./storage.ts";
import type { Tab } from "./tab.ts";
import { explaining } from "./words.ts";

/** The cluster that last accepted a credential, and its issuers at that time. */
interface Home {
  history?: string;
  issuers: string[];
}

interface Credential {
  name: string;
  token: string;
  home?: Home;
}

export interface OpenedLink {
  secret: string;
  key: string;
  attempted?: boolean;
  displayName?: string;
}

const STORAGE_KEY = "chat.account";
const REFUSALS = ["BAD_TOKEN", "WRONG_KEY"];
const PROVIDER_WORDS = {
  BAD_SIGN_IN: "The sign-in took too long or was interrupted. Try again.",
  NOT_PERMITTED: "This account cannot sign in here. Ask the person who runs this chat.",
};

/** Whether the routers do not accept the token that a request carried. */
export const isRefusal = (error: unknown) => REFUSALS.includes(detailsOf(error).code ?? "");

/** This browser's credential, and the sign-in that is in progress. All tabs share the account. */
export class Account extends Store {
  /** Why the last sign-in failed or ended. */
  error: unknown;
  /** True while a return from the provider is being checked. */
  finishing = false;
  /** The token that was last refused, but not by the cluster that issued it. */
  #stranded: string | undefined;
  #site;
  #credential = new Saved<Credential | undefined>("localStorage", STORAGE_KEY, undefined);
  /**
   * The link leaves the address at once, and waits here for the click. With its key, a reload can repeat the request.
   */
  #link = new Saved<OpenedLink | undefined>("sessionStorage", "chat.link", undefined);
  /** What the user wanted to see before the provider's page. It also outlasts a refusal there. */
  #destination = new Saved("sessionStorage", "chat.destination", "");
  #tab;
  /** Stops listening to the tab. */
  readonly close: () => void;

  constructor(site: Site, tab: Tab) {
    super();
    this.#site = site;
    this.#tab = tab;
    this.close = undoAll([
      tab.onStorageChange((key) => (key === null || key === `peerlink.${STORAGE_KEY}`) && this.changed()),
      tab.onFragmentChange(() => this.#takeLink()),
    ]);
    this.#takeLink();
    if (tab.url.searchParams.has("state")) void this.#finish();
  }

  get credential() {
    return this.#credential.value;
  }

  /** True while the sign-in is kept although the routers at this address refuse it. */
  get isStranded() {
    return this.#stranded !== undefined && this.#stranded === this.credential?.token;
  }

  get link() {
    return this.#link.value;
  }

  /** Returns the issuers whose users can sign in here. */
  async methods() {
    return (await (await this.#api()).methods()).issuers;
  }

  /**
   * Returns whom a link signs in. A link for new users is also an invitation to sign in through its issuer's provider.
   */
  async previewLink(secret: string) {
    const preview = await (await this.#api()).previewLink(secret);
    const provider = preview.name
      ? undefined
      : (await this.methods()).find(({ issuer }) => issuer === preview.issuer)?.provider;
    return { ...preview, provider };
  }

  async redeemLink(displayName?: string) {
    const link = this.link as OpenedLink;
    this.#link.value = { ...link, attempted: true, displayName };
    await this.#enter(await (await this.#api()).redeemLink(link.secret, { displayName, idempotencyKey: link.key }));
    this.dropLink();
  }

  dropLink() {
    this.error = undefined;
    this.#link.value = undefined;
    this.changed();
  }

  /** @param invitation the secret of a link for new users */
  async startWithProvider(issuer: string, invitation?: string) {
    this.#destination.value = this.#tab.url.hash;
    const { url } = await (await this.#api()).start(issuer, { invitation });
    this.#tab.visit(url, "push");
  }

  /** Signs out through the session, which knows a router that works. */
  async signOut({ http: { signIns } }: ChatSession, everywhere: boolean) {
    const credential = this.credential as Credential;
    await (everywhere ? signIns.endAll() : signIns.signOut());
    this.#leave(undefined);
    this.#tab.rewrite(this.#tab.url.pathname, "replace");
    // The session saves its unsent messages when it closes.
    setTimeout(() => forgetUser(credential.name), 500);
  }

  /** Notes which cluster has accepted the sign-in. */
  async accepted(token: string) {
    this.#stranded = undefined;
    try {
      const home = await this.#readHome(token);
      const credential = this.credential;
      if (!home.refuses && credential?.token === token) {
        this.#credential.value = { ...credential, home: { history: home.history, issuers: home.issuers } };
      }
    } catch {
      // The next connection notes it.
    }
  }

  /**
   * Forgets a refused sign-in if its own cluster has ended it. The drafts stay for the user's next sign-in. Any other
   * cluster, or one that lacks the issuer, is an operator's slip, after whose repair the token works again.
   */
  async refused(token: string, error: unknown) {
    const now = await this.#readHome(token).catch(() => undefined);
    if (this.credential?.token !== token || !now?.refuses) return;
    const { home } = this.credential;
    if (home?.history && home.history === now.history && home.issuers.every((issuer) => now.issuers.includes(issuer))) {
      return this.#leave(error);
    }
    this.#stranded = token;
    this.changed();
  }

  /** The cluster may have been exchanged since it accepted or refused the token, so the token is presented again. */
  async #readHome(token: string) {
    const { history, issuers } = await (await this.#api()).methods();
    const refuses = await new HttpApi({ url: await this.#site.urls(), token }).me().then(
      () => false,
      (error) => isRefusal(error) || Promise.reject(error),
    );
    return { history, issuers: issuers.map(({ issuer }) => issuer), refuses };
  }

  async #api() {
    return new SignInApi({ url: await this.#site.urls() });
  }

  #leave(error: unknown) {
    this.#credential.value = undefined;
    this.error = error;
    this.changed();
  }

  async #enter({ name, token }: Credential) {
    const former = this.credential;
    this.#credential.value = { name, token };
    this.error = undefined;
    this.changed();
    // A sign-in whose token this browser has forgotten would stay in its user's list.
    if (former && former.token !== token) {
      new HttpApi({ url: await this.#site.urls(), token: former.token }).signIns.signOut().catch(() => {});
    }
  }

  #takeLink() {
    const secret = signInSecret(this.#tab.url.href);
    if (!secret) return;
    if (this.link?.secret !== secret) this.#link.value = { secret, key: newSignInKey() };
    this.error = undefined;
    this.#tab.rewrite(withoutSignIn(this.#tab.url.href), "replace");
    this.changed();
  }

  async #finish() {
    const returned = this.#tab.url.href;
    this.#tab.rewrite(withoutSignIn(returned), "replace");
    if (this.#destination.value) this.#tab.visit(this.#destination.value, "replace");
    this.finishing = true;
    try {
      const signIn = await (await this.#api()).finish(returned).catch(explaining(PROVIDER_WORDS));
      if (signIn) {
        await this.#enter(signIn);
        this.#link.value = undefined;
      }
    } catch (error) {
      this.error = error;
    }
    this.finishing = false;
    this.changed();
  }
}
