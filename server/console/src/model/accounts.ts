import { type ChatSession, forgetUser, openSession, roomOf } from "@peerlink/chat";
import { describe, isTemporary } from "@peerlink/ui/errors.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { Store } from "@peerlink/ui/store.ts";
import { HttpApi, PeerLinkError } from "peerlink";
import { isQueue } from "./peer.ts";
import type { Site } from "./site.ts";

interface Account {
  name: string;
  token: string;
}

const RETRY_MS = 2_000;

/** The peers whose tokens this browser keeps. Each tab chooses one, so two tabs can chat with each other. */
export class Accounts extends Store {
  session: ChatSession | undefined;
  /** Why the last session ended or did not start. */
  error: unknown;
  /** True while the tab's previous session is being restored. */
  restoring = false;
  /** Changes whenever the schedules of the session's peer may have. */
  schedules = new Store();
  readonly site: Site;
  #report;
  #remembered;
  #active;
  /** Counts the attempts to sign in. Only the latest may change the state. */
  #attempts = 0;

  /** @param report shows a failure that belongs to no view */
  constructor(site: Site, report: (failure: unknown) => void) {
    super();
    this.#report = report;
    this.site = site;
    this.#remembered = new Saved<Account[]>("localStorage", `accounts.${site.cluster}`, []);
    this.#active = new Saved("sessionStorage", `account.${site.cluster}`, "");
    const account = this.remembered.find(({ name }) => name === this.#active.value);
    if (account) void this.#restore(account);
  }

  get remembered() {
    return this.#remembered.value;
  }

  async register(name: string, invite?: string) {
    const account = await new HttpApi({ url: this.site.urls }).register(name, { invite });
    // The token is the name's only credential, so it is saved before anything else can fail.
    this.#remember(account);
    await this.signIn(account.token);
  }

  async signIn(token: string) {
    if (!/^[\w.-]+$/.test(token)) {
      throw new PeerLinkError("BAD_TOKEN", "this is not a token", { hint: "an API token starts with plk_" });
    }
    const attempt = ++this.#attempts;
    const onObstacle = (error: unknown) => {
      if (attempt === this.#attempts) this.error = error;
      this.changed();
    };
    const session = await openSession({
      urls: this.site.urls,
      token,
      showsAccounts: true,
      isQueue,
      onEnded: (error) => this.#leave(error),
      onObstacle,
    });
    if (attempt !== this.#attempts) return session.close();

    session.onFailure = this.#report;
    session.client.onNotice((notice) => {
      if (notice.type !== "retracted") this.schedules.changed();
      if (notice.type === "schedule_failed") {
        this.#report(
          `A scheduled message to ${roomOf(notice.conversation, session.name)} was not sent. ${describe(notice.error)}`,
        );
      }
    });
    this.#remember({ name: session.name, token });
    this.#active.value = session.name;
    this.session = session;
    this.error = undefined;
    this.restoring = false;
    this.changed();
  }

  /** Ends the session and keeps its token. */
  switchPeer() {
    this.#leave();
  }

  /** Deletes the peer's token, drafts and unsent messages. */
  forget(name: string) {
    this.#remembered.value = this.remembered.filter((account) => account.name !== name);
    this.#leave();
    forgetUser(name);
  }

  /** Keeps trying while the cause is temporary, unless the user signs in meanwhile. */
  async #restore({ token }: Account) {
    this.restoring = true;
    for (let attempt = 1; attempt === this.#attempts + 1; attempt++) {
      const error = await this.signIn(token).catch((failure) => failure);
      if (!error || attempt !== this.#attempts) break;
      this.error = error;
      this.changed();
      if (!isTemporary(error)) break;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
    this.restoring = false;
    this.changed();
  }

  #remember({ name, token }: Account) {
    this.#remembered.value = [{ name, token }, ...this.remembered.filter((account) => account.name !== name)];
  }

  #leave(error?: unknown) {
    this.session?.close();
    this.session = undefined;
    this.#active.value = "";
    this.error = error;
    this.changed();
  }
}
