import { detailsOf } from "@peerlink/ui/errors.ts";
import { Store } from "@peerlink/ui/store.ts";
import { HttpApi } from "peerlink";
import { isRefusal } from "./account.ts";
import { Connection, type Site } from "./connection.ts";
import type { ChatSession, SessionOptions } from "./session.ts";
import { forgetUser } from "./storage.ts";

type Functions = NonNullable<SessionOptions["functions"]>;

export interface EmbeddingSettings extends Functions {
  site: Site;
  /** `null` signs the user out. Any other empty value only disconnects. */
  token?: SessionOptions["token"] | null;
  room?: string;
}

/** How long a user's screen may stay while it is unknown whom a new token belongs to. */
const CHECK_MS = 3_000;

/** The connection of an element whose page supplies the token. It lasts for as long as the user stays the same. */
export class Embedding extends Store {
  /** Absent while there is no token. */
  connection: Connection | undefined;
  #settings: EmbeddingSettings | undefined;
  /** The latest session, even if it has ended. */
  #last: ChatSession | undefined;
  /** Ends when it is known whom the latest token belongs to. */
  #check: Promise<void> | undefined;

  update(settings: EmbeddingSettings) {
    const before = this.#settings;
    this.#settings = settings;
    // The route belongs to the room that the element showed.
    if (settings.room !== before?.room) this.#last?.navigation.go({});
    const isSameSetup =
      settings.site === before?.site && !settings.send === !before.send && !settings.edit === !before.edit;
    if (isSameSetup && settings.token === before.token) return;
    const session = this.connection?.session;
    if (isSameSetup && settings.token && session) this.#check = this.#keepIfSameUser(session);
    else this.#reconnect();
  }

  get #current() {
    return this.#settings as EmbeddingSettings;
  }

  #reconnect() {
    const { site, token } = this.#current;
    void this.connection?.close();
    this.connection = token ? new Connection(site, (signal) => this.#options(signal)) : undefined;
    this.connection?.subscribe(() => {
      const session = this.connection?.session;
      if (session) void this.#replaceLast(session);
      this.changed();
    });
    if (token === null) void this.#replaceLast(undefined);
    this.changed();
  }

  async #replaceLast(session: ChatSession | undefined) {
    const former = this.#last;
    this.#last = session;
    if (!former || former.name === session?.name) return;
    // A session saves its unsent messages while it closes.
    await former.client.close();
    await forgetUser(former.name);
  }

  /** @param signal aborts when this attempt, or its session, has ended */
  #options(signal: AbortSignal) {
    let calls = 0;
    const token = async () => {
      signal.throwIfAborted();
      // The client asks again only after the routers have refused a token.
      return calls++ === 0 ? this.#readToken() : this.#renewToken(signal);
    };
    // The page's functions already act as the next user, so they must not get the previous one's messages.
    const checked = async () => {
      await this.#check;
      return signal.aborted ? new Promise<never>(() => {}) : (this.#current as Required<Functions>);
    };
    const functions: Functions = {
      send: this.#current.send && (async (...args) => (await checked()).send(...args)),
      edit: this.#current.edit && (async (...args) => (await checked()).edit(...args)),
    };
    return { token, functions, resume: this.#last && { name: this.#last.name, route: this.#last.navigation.route } };
  }

  async #readToken() {
    const { token } = this.#current;
    return typeof token === "function" ? token() : (token ?? "");
  }

  /** Ends the session unless the page still has a valid token of its user. */
  async #renewToken(signal: AbortSignal) {
    const token = await this.#readToken();
    const session = this.connection?.session;
    const isFixed = typeof this.#current.token === "string";
    if (!session && !isFixed) return token;
    try {
      const self = token ? await this.#identify(token) : undefined;
      if (!signal.aborted && session && self?.name !== session.name) this.#reconnect();
    } catch (error) {
      // The client repeats a token that could not be checked, and never uses that of another user.
      if (signal.aborted || detailsOf(error).retryable) return token;
      if (isFixed && isRefusal(error)) this.connection?.end(error);
      else if (session) this.#reconnect();
    }
    return token;
  }

  async #keepIfSameUser(session: ChatSession) {
    const tooLate = new Promise((resolve) => setTimeout(resolve, CHECK_MS));
    const isSame = await Promise.race([this.#hasSameRights(session).catch(() => false), tooLate]);
    if (!isSame && session === this.connection?.session) this.#reconnect();
  }

  async #hasSameRights(session: ChatSession) {
    const { name, scopes } = await this.#identify(await this.#readToken());
    return name === session.name && String(scopes) === String((await session.http.me()).scopes);
  }

  async #identify(token: string) {
    return new HttpApi({ url: await this.#current.site.urls(), token, requestTimeoutMs: CHECK_MS }).me();
  }
}
