import { detailsOf, isTemporary } from "@peerlink/ui/errors.ts";
import { Store } from "@peerlink/ui/store.ts";
import { HttpApi } from "peerlink";
import { openSession } from "./open-session.ts";
import type { ChatSession, SessionOptions } from "./session.ts";
import { explaining } from "./words.ts";

interface Info {
  urls: string[];
  body_bytes?: number;
}

type ConnectionOptions = Omit<SessionOptions, "urls" | "onEnded" | "onObstacle">;

const RETRY_MS = 2_000;
const REFUSED_RETRY_MS = 10_000;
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

  /** @param code from the link in a mail */
  async unsubscribe(code: string) {
    const words = { BAD_CODE: "This link is incomplete, or for an address that you no longer use here." };
    await new HttpApi({ url: await this.urls() }).request("POST", `/v1/unsubscribe/${code}`).catch(explaining(words));
  }

  #read() {
    return (this.#info ??= new HttpApi({ url: this.given, requestTimeoutMs: 5_000 })
      .request<Info>("GET", "/v1/info")
      .catch(() => void (this.#info = undefined)));
  }
}

/** Keeps a session open. It also tries again after a refusal, because a suspension or an operator's slip can end. */
export class Connection extends Store {
  session: ChatSession | undefined;
  /** Why there is no session yet, or no longer. */
  error: unknown;
  /** The routers have refused or ended the session. */
  ended = false;
  readonly #site;
  readonly #options;
  #attempt = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Resolves once the previous session has stopped. */
  #stopped: Promise<void> | undefined;

  /** @param options returns those of one attempt. The signal aborts when that attempt, or its session, has ended. */
  constructor(site: Site, options: (signal: AbortSignal) => ConnectionOptions) {
    super();
    this.#site = site;
    this.#options = options;
    void this.#open();
  }

  /** Resolves once the session no longer writes to the browser's storage. */
  async close() {
    this.#stop();
    await this.#stopped;
  }

  /** Tries again at once. */
  retry = () => {
    this.#stop();
    this.#report(undefined, false);
    void this.#open();
  };

  /** Ends the session or the attempt, and schedules the next one. */
  end(error: unknown) {
    const { code, category } = detailsOf(error);
    const ended = !isTemporary(error) && category !== "UNAVAILABLE" && code !== "CLUSTER_CHANGED";
    this.#stop();
    this.#report(error, ended);
    this.#timer = setTimeout(() => this.#open(), ended ? REFUSED_RETRY_MS : RETRY_MS);
  }

  async #open() {
    this.#attempt = new AbortController();
    const { signal } = this.#attempt;
    const onEnded = (error: unknown) => signal.aborted || this.end(error);
    // The previous refusal stays on the screen while it is being checked again.
    const onObstacle = (error: unknown) => signal.aborted || this.ended || this.#report(error, false);
    try {
      const urls = await this.#site.urls();
      const session = await openSession({ ...this.#options(signal), urls, onEnded, onObstacle }, signal);
      if (signal.aborted) return session.close();
      this.session = session;
      this.#report(undefined, false);
    } catch (error) {
      onEnded(error);
    }
  }

  #stop() {
    this.#attempt.abort();
    clearTimeout(this.#timer);
    this.session?.close();
    this.#stopped = this.session?.client.close() ?? this.#stopped;
    this.session = undefined;
  }

  #report(error: unknown, ended: boolean) {
    this.error = error;
    this.ended = ended;
    this.changed();
  }
}
