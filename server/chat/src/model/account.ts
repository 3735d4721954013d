import { detailsOf } from "@peerlink/ui/errors.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Store, undoAll } from "@peerlink/ui/store.ts";
import { HttpApi, newSignInKey, SignInApi, signInSecret, withoutSignIn } from "peerlink";
import type { Site } from "./connection.ts";
import { forgetUser } from "./storage.ts";
import type { Tab } from "./tab.ts";
import { dropForeignRoute } from "./user-tab.ts";
import { explaining, Refusal } from "./words.ts";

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
const REVOCATION_RETRY_MS = 10_000;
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
  /** True while a browser without any stored data looks for a sign-in in its cookie. */
  restoring = false;
  /** Set when a link was of no use to the member who opened it. The chat says so, and clears it. */
  skippedLink = false;
  /** The token that was last refused, but not by the cluster that issued it. */
  #stranded: string | undefined;
  /** The token that this page has put into the cookie. */
  #remembered: string | undefined;
  #site;
  #credential = new Saved<Credential | undefined>("localStorage", STORAGE_KEY, undefined);
  /**
   * The link leaves the address at once, and waits here for the click. With its key, a reload can repeat the request.
   */
  #link = new Saved<OpenedLink | undefined>("sessionStorage", "chat.link", undefined);
  /** What the user wanted to see before the provider's page. */
  #destination = new Saved("sessionStorage", "chat.destination", "");
  /** The user whose sign-in has ended without a sign-out. The drafts stay until someone else signs in. */
  #absent = new Saved<string | undefined>("localStorage", "chat.absent", undefined);
  /** Whether the provider may remember someone who has signed out here, or was refused. */
  #wasUsed = new Saved("localStorage", "chat.was-used", false);
  #tab;
  #stopListening;
  #closed = false;

  constructor(site: Site, tab: Tab) {
    super();
    this.#site = site;
    this.#tab = tab;
    this.#stopListening = undoAll([
      tab.onStorageChange((key) => (key === null || key === `peerlink.${STORAGE_KEY}`) && this.#userChanged()),
      tab.onFragmentChange(() => this.#readAddress()),
    ]);
    this.#readAddress();
    if (tab.url.searchParams.has("state")) void this.#finish();
    if (!this.credential && !this.#wasUsed.value) void this.#restore();
  }

  close() {
    this.#closed = true;
    this.#stopListening();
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

  /** Whether the browser should hold this user's drafts and unsent messages. */
  keepsDataOf(user: string) {
    return user === this.credential?.name || user === this.#absent.value;
  }

  /** Returns the issuers whose users can sign in here. */
  async methods() {
    return (await (await this.#api()).methods()).issuers;
  }

  /**
   * Checks the stored sign-in, and then the open link. Returns whom the link signs in, and `current` if someone is
   * signed in now. It drops the link and returns nothing if that member has no use for it.
   */
  async judgeLink() {
    const { secret, attempted } = this.link as OpenedLink;
    const { credential } = this;
    const current = credential && !(await this.#refusalOf(credential.token)) ? credential.name : undefined;
    try {
      const preview = await this.#preview(secret);
      // An invitation would give a member a second account, in place of the first.
      if (!current || (preview.name && preview.name !== current)) return { ...preview, current };
    } catch (error) {
      // After a click, the link may be used although its answer is still to be fetched.
      if (!current || attempted || detailsOf(error).code !== "BAD_SIGN_IN") throw error;
    }
    if (this.link?.secret === secret) {
      this.skippedLink = true;
      this.dropLink();
    }
    return undefined;
  }

  async redeemLink(displayName?: string) {
    const link = this.link as OpenedLink;
    this.#link.value = { ...link, attempted: true, displayName };
    this.#enter(await (await this.#api()).redeemLink(link.secret, { displayName, idempotencyKey: link.key }));
  }

  /** Takes a link that the user has pasted, with or without text around it. An app on a home screen gets links no other way. */
  pasteLink(text: string) {
    const [secret] = /pll_[\w.-]*[0-9a-f]{40}/.exec(text) ?? [];
    if (!secret) throw new Refusal("That is not a sign-in link. Copy the whole link, and paste it here.");
    this.#openLink(secret);
  }

  async requestMail(issuer: string, address: string) {
    await (await this.#api()).requestMail(issuer, address);
  }

  dropLink() {
    this.error = undefined;
    this.#link.value = undefined;
    this.changed();
  }

  /** @param invitation the secret of a link for new users */
  async startWithProvider(issuer: string, invitation?: string) {
    this.#destination.value = this.#tab.url.hash || this.#destination.value;
    const chooseAccount = this.#wasUsed.value || this.credential !== undefined;
    const { url } = await (await this.#api()).start(issuer, { invitation, chooseAccount });
    this.#wasUsed.value = true;
    // This entry of the history belongs to nobody, so it would show the destination to the next user.
    this.#tab.rewrite(this.#tab.url.pathname, "replace");
    this.#tab.visit(url, "push");
  }

  /** Signs out on this device at once, whether or not the routers can be told. */
  signOut() {
    const { credential } = this;
    if (!credential) return;
    this.#leave(credential.name, undefined);
    void this.#revoke(credential.token);
  }

  /** Ends all of the user's sign-ins. It needs the routers, and changes nothing if it fails. */
  async signOutEverywhere() {
    const { name, token } = this.credential as Credential;
    await (await this.#http(token)).signIns.endAll();
    this.#leave(name, undefined);
  }

  /** Notes which cluster has accepted the sign-in. */
  async accepted(token: string) {
    this.#stranded = undefined;
    this.#remember(token);
    try {
      const home = await this.#readHome(token);
      const credential = this.credential;
      if (!home.refusal && credential?.token === token) {
        this.#credential.value = { ...credential, home: { history: home.history, issuers: home.issuers } };
      }
    } catch {
      // The next connection notes it.
    }
  }

  /**
   * Forgets a refused sign-in if its own cluster has ended it. Any other cluster, or one that lacks the issuer, is an
   * operator's slip, after whose repair the token works again.
   */
  async refused(token: string, error: unknown) {
    const now = await this.#readHome(token).catch(() => undefined);
    if (this.credential?.token !== token || !now?.refusal) return;
    const { name, home } = this.credential;
    if (detailsOf(now.refusal).erased) return this.#leave(name, now.refusal);
    if (home?.history && home.history === now.history && home.issuers.every((issuer) => now.issuers.includes(issuer))) {
      this.#absent.value = name;
      return this.#store(undefined, error);
    }
    this.#stranded = token;
    this.changed();
  }

  /** The cluster may have been exchanged since it accepted or refused the token, so the token is presented again. */
  async #readHome(token: string) {
    const { history, issuers } = await (await this.#api()).methods();
    return { history, issuers: issuers.map(({ issuer }) => issuer), refusal: await this.#refusalOf(token) };
  }

  /** Returns the routers' error if they do not accept the token. A suspended user's token is still good. */
  async #refusalOf(token: string) {
    try {
      await (await this.#http(token)).me();
    } catch (error) {
      if (isRefusal(error)) return error;
      if (detailsOf(error).code !== "SUSPENDED") throw error;
    }
    return undefined;
  }

  /** A link for new users is also an invitation to sign in through its issuer's provider. */
  async #preview(secret: string) {
    const preview = await (await this.#api()).previewLink(secret);
    const provider = preview.name
      ? undefined
      : (await this.methods()).find(({ issuer }) => issuer === preview.issuer)?.provider;
    return { ...preview, provider };
  }

  async #api() {
    return new SignInApi({ url: await this.#site.urls() });
  }

  async #http(token: string) {
    return new HttpApi({ url: await this.#site.urls(), token });
  }

  /**
   * Ends a sign-in that this browser has forgotten, because it would stay in its user's list. The token waits only in
   * memory, where the next user cannot find it.
   */
  async #revoke(token: string) {
    try {
      await (await this.#http(token)).signIns.signOut();
    } catch {
      setTimeout(() => this.#closed || this.#revoke(token), REVOCATION_RETRY_MS);
    }
  }

  /** @param error why the user must leave */
  #leave(user: string, error: unknown) {
    SignInApi.forget();
    this.#absent.value = undefined;
    this.#store(undefined, error);
    void forgetUser(user);
  }

  #enter({ name, token }: Credential) {
    const former = this.credential;
    const formerUser = former?.name ?? this.#absent.value;
    this.#link.value = undefined;
    this.#absent.value = undefined;
    this.#store({ name, token }, undefined);
    if (former && former.token !== token) void this.#revoke(former.token);
    if (formerUser && formerUser !== name) void forgetUser(formerUser);
  }

  #store(credential: Credential | undefined, error: unknown) {
    this.skippedLink = false;
    this.#wasUsed.value = true;
    this.#credential.value = credential;
    this.error = error;
    this.#userChanged();
  }

  #userChanged() {
    dropForeignRoute(this.#tab, this.credential?.name);
    this.changed();
  }

  #readAddress() {
    dropForeignRoute(this.#tab, this.credential?.name);
    const secret = signInSecret(this.#tab.url.href);
    if (!secret) return;
    this.#tab.rewrite(withoutSignIn(this.#tab.url.href), "replace");
    this.#openLink(secret);
  }

  #openLink(secret: string) {
    if (this.link?.secret !== secret) this.#link.value = { secret, key: newSignInKey() };
    this.error = undefined;
    this.changed();
  }

  /** Continues the cookie's sign-in after the browser has deleted the storage. */
  async #restore() {
    this.restoring = true;
    const kept = await new SignInApi({ url: this.#site.given }).restore().catch(() => undefined);
    this.restoring = false;
    if (kept && !this.#wasUsed.value) this.#store({ name: kept.name, token: kept.token }, undefined);
    else this.changed();
  }

  /** The cookie belongs to the page's own router. */
  #remember(token: string) {
    if (this.#remembered === token) return;
    this.#remembered = token;
    new HttpApi({ url: this.#site.given, token }).signIns.remember().catch(() => (this.#remembered = undefined));
  }

  async #finish() {
    const returned = this.#tab.url.href;
    this.#tab.rewrite(withoutSignIn(returned), "replace");
    if (this.#destination.value) this.#tab.visit(this.#destination.value, "replace");
    this.#destination.value = "";
    this.finishing = true;
    try {
      const signIn = await (await this.#api()).finish(returned).catch(explaining(PROVIDER_WORDS));
      if (signIn) this.#enter(signIn);
    } catch (error) {
      this.error = error;
    }
    this.finishing = false;
    this.changed();
  }
}
