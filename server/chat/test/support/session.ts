// A session without a router. Its requests pass the real JavaScript client, and end at the test's routes.
import type { TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import {
  type ConversationItem,
  HttpApi,
  type PeerLinkClient,
  type StoredMessage,
  type ThreadItem,
  type Watch,
} from "peerlink";
import { ChatSession, type SessionOptions } from "../../src/model/session.ts";
import { UserStorage } from "../../src/model/storage.ts";

/** Maps `METHOD /path` to the JSON of a response, to a `Response`, or to a function that returns one of them. */
type Routes = Record<string, ((url: URL, body: unknown) => unknown) | object>;

// Node.js keeps its local storage in a file, and its session storage in memory.
Object.defineProperty(globalThis, "localStorage", { value: sessionStorage, configurable: true });

export const URLS = ["http://127.0.0.1:1"];

export const refusal = (status: number, code: string) =>
  Response.json({ code, detail: code }, { status, headers: { "Content-Type": "application/problem+json" } });

/** Waits until the responses and the stores' notifications have arrived. */
export async function settle() {
  for (let round = 0; round < 5; round++) {
    await new Promise((resolve) => setTimeout(resolve));
    await setImmediate();
  }
}

/** Empties the browser's storage, answers the test's requests, and returns the list that records them. */
export function serve(t: TestContext, routes: Routes) {
  localStorage.clear();
  const requests: string[] = [];
  t.mock.method(globalThis, "fetch", async (address: string, { method, body }: RequestInit) => {
    const url = new URL(address);
    const name = `${method} ${url.pathname}`;
    requests.push(name);
    const route = routes[name] ?? refusal(404, "UNKNOWN_NAME");
    const answer =
      typeof route === "function" ? route(url, typeof body === "string" ? JSON.parse(body) : undefined) : route;
    return answer instanceof Response ? answer.clone() : Response.json(answer ?? {});
  });
  return requests;
}

class FakeList<T> {
  items: T[] = [];
  loaded = true;
  #listeners = new Set<(items: T[]) => void>();

  subscribe = (listener: (items: T[]) => void) => {
    this.#listeners.add(listener);
    listener(this.items);
    return () => void this.#listeners.delete(listener);
  };

  set(...items: T[]) {
    this.items = items;
    this.#listeners.forEach((listener) => listener(items));
  }

  async loadMore() {}

  async refresh() {}
}

/** Opens a session of the user "me". Call `serve` first. */
export function sessionOf(t: TestContext, options: Partial<SessionOptions> & { name?: string } = {}) {
  const conversations = new FakeList<Partial<ConversationItem>>();
  const threads = new FakeList<Partial<ThreadItem>>();
  const signals: Watch = {};
  const client = {
    name: options.name ?? "me",
    http: new HttpApi({ url: URLS, token: "plk_test" }),
    conversationList: () => conversations,
    threadList: () => threads,
    watch: (watch: Watch) => Object.assign(signals, watch),
    close: async () => {},
  };
  const fake = client as unknown as PeerLinkClient;
  const session = new ChatSession(fake, new UserStorage(fake), {
    urls: URLS,
    token: "plk_test",
    onEnded: () => {},
    ...options,
  });
  t.after(() => session.close());
  return { session, conversations, threads, signals };
}

const READ = { unread: 0, unreadMentions: 0, muted: false };

/** Returns an entry of the list of conversations. */
export const channel = (name: string, fields: Partial<ConversationItem> = {}) => ({
  ...READ,
  key: name,
  name,
  group: true,
  channel: true,
  ...fields,
});

export const direct = (name: string, fields: Partial<ConversationItem> = {}) => ({
  ...READ,
  key: `${name}~me`,
  name,
  group: false,
  ...fields,
});

/** Returns a message as the HTTP API has it. */
export const stored = (id: string, fields: Partial<StoredMessage> = {}): StoredMessage => ({
  id,
  sender: "ann",
  sent_at: new Date().toISOString(),
  expires_at: new Date().toISOString(),
  content_type: "text/plain",
  text: "hello",
  ...fields,
});
