import { detailsOf, isTemporary } from "@peerlink/ui/errors.ts";
import { Store } from "@peerlink/ui/store.ts";
import { HttpApi } from "peerlink";
import { openSession } from "./open-session.ts";
import type { ChatSession, SessionOptions } from "./session.ts";

interface Info {
  urls: string[];
  body_bytes?: number;
}

type ConnectionOptions = Omit<SessionOptions, "urls" | "onEnded" | "onObstacle">;

const RETRY_MS = 2_000;
/** The routers' default, for as long as they have not told their limit. */
const BODY_BYTES_DEFAULT = 256 * 1024;

/** The routers' addresses and limits. It reads them once, and again after a failure. */
export class Site {
  readonly given: string[];
  #info: Promise<Info | undefined> | undefined;

  constructor(urls: string[]) {
    this.given = urls;
  }

  /** Returns the given addresses, and then those of the routers to fail over to. */
  async urls() {
    return [...new Set([...this.given, ...((await this.#read())?.urls ?? [])])];
  }

  bodyBytesMax = async () => (await this.#read())?.body_bytes ?? BODY_BYTES_DEFAULT;

  #read() {
    return (this.#info ??= new HttpApi({ url: this.given, requestTimeoutMs: 5_000 })
      .request<Info>("GET", "/v1/info")
      .catch(() => void (this.#info = undefined)));
  }
}

/** Opens a session, and keeps trying while the cause of a failure is temporary. */
export class Connection extends Store {
  session: ChatSession | undefined;
  /** Why there is no session yet, or no longer. */
  error: unknown;
  /** The routers have refused or ended the session. */
  ended = false;
  #closed = false;

  constructor(site: Site, options: ConnectionOptions) {
    super();
    void this.#open(site, options);
  }

  close() {
    this.#closed = true;
    this.session?.close();
  }

  async #open(site: Site, options: ConnectionOptions) {
    const onEnded = (error: unknown) => this.#fail(error, true);
    while (!this.#closed && !this.ended) {
      try {
        const session = await openSession({
          ...options,
          urls: await site.urls(),
          onEnded,
          onObstacle: (error) => this.#fail(error, false),
        });
        if (this.#closed) return session.close();
        this.session = session;
        this.error = undefined;
        return this.changed();
      } catch (error) {
        this.#fail(error, !isTemporary(error) && detailsOf(error).category !== "UNAVAILABLE");
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    }
  }

  #fail(error: unknown, ended: boolean) {
    if (ended) this.session?.close();
    if (ended) this.session = undefined;
    this.error = error;
    this.ended = ended;
    this.changed();
  }
}
