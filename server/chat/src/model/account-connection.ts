import { Store } from "@peerlink/ui/store.ts";
import { type Account, isRefusal } from "./account.ts";
import { Connection, type Site } from "./connection.ts";
import { forgetUser } from "./storage.ts";
import type { Tab } from "./tab.ts";
import { tabOf } from "./user-tab.ts";

/** Keeps a tab connected as the user who is signed in, and tells the account what the routers make of its token. */
export class AccountConnection extends Store {
  /** Absent while nobody is signed in. */
  current: Connection | undefined;
  #credential: Account["credential"];
  readonly #site;
  readonly #account;
  readonly #tab;
  readonly #unsubscribe;

  constructor(site: Site, account: Account, tab: Tab) {
    super();
    this.#site = site;
    this.#account = account;
    this.#tab = tab;
    this.#unsubscribe = account.subscribe(() => this.#follow());
    this.#follow();
  }

  close() {
    this.#unsubscribe();
    void this.current?.close();
  }

  #follow() {
    const { credential } = this.#account;
    if (credential?.token === this.#credential?.token) return;
    void this.#disconnect();
    this.#credential = credential;
    this.current = credential && this.#connect(credential.name, credential.token);
    this.changed();
  }

  #connect(user: string, token: string) {
    const connection = new Connection(this.#site, () => ({ token, tab: tabOf(this.#tab, user) }));
    connection.subscribe(() => {
      if (connection.session) void this.#account.accepted(token);
      else if (connection.ended && isRefusal(connection.error)) void this.#account.refused(token, connection.error);
      this.changed();
    });
    return connection;
  }

  /** A session saves its unsent messages while it closes, so each tab deletes the user's data after its own session. */
  async #disconnect() {
    const user = this.#credential?.name;
    await this.current?.close();
    if (user && !this.#account.keepsDataOf(user)) await forgetUser(user);
  }
}
