// A router that knows only who may connect. Sessions reach it through the real JavaScript client.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";

import "./session.ts";

interface Failure {
  code: string;
  erased?: boolean;
}

const STEP_MS = 50;
const DRAIN_MS = 35_000;
const PATIENCE_MS = 60_000;

const problem = (failure: Failure) =>
  Response.json(failure, { status: 401, headers: { "Content-Type": "application/problem+json" } });

/** A token is its user's name, a dash and any text. The router empties the browser's storage, and mocks the timers. */
export class FakeRouter {
  /** The tokens that do not work, and why. */
  readonly refusals = new Map<string, Failure>();
  /** The user of each unused link, or null for an invitation. */
  readonly links = new Map<string, string | null>();
  readonly sockets = new Set<FakeSocket>();
  epoch = 1;
  isReachable = true;
  readonly #t;

  constructor(t: TestContext) {
    this.#t = t;
    localStorage.clear();
    t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
    // The mock does not run a timer without a delay on time. Its reset also removes this wrapper.
    const mocked = setTimeout;
    Object.assign(globalThis, { setTimeout: (run: () => void, ms = 0) => mocked(run, ms) });
    t.mock.method(performance, "now", () => Date.now());
    t.mock.method(globalThis, "fetch", async (address: string, request: RequestInit) => this.#answer(address, request));
    t.mock.property(globalThis, "WebSocket", FakeSocket.bind(undefined, this) as unknown as typeof WebSocket);
  }

  /** Refuses a token from now on, and ends its sessions. */
  refuse(token: string, failure: Failure = { code: "BAD_TOKEN" }) {
    this.refusals.set(token, failure);
    for (const socket of this.sockets) if (socket.token === token) socket.push({ error: { code: failure.code } });
  }

  /** Calls `close` after the test, and waits until the clients have stopped, so that no timer outlasts the mocks. */
  closeAfter(close: () => void) {
    this.#t.after(async () => {
      close();
      await this.pass(DRAIN_MS);
    });
  }

  /** Lets this much time pass. */
  async pass(ms: number) {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      await setImmediate();
      this.#t.mock.timers.tick(STEP_MS);
    }
  }

  /** Lets time pass until `read` returns something, and returns that. */
  async until<T>(read: () => T) {
    for (let passed = 0; passed < PATIENCE_MS && !read(); passed += STEP_MS) await this.pass(STEP_MS);
    const result = read();
    assert.ok(result, `timed out: ${read}`);
    return result as Exclude<typeof result, false>;
  }

  #answer(address: string, { method, headers, body }: RequestInit) {
    if (!this.isReachable) throw new TypeError("Failed to fetch");
    const token = new Headers(headers).get("Authorization")?.replace("Bearer ", "") ?? "";
    const refusal = this.refusals.get(token);
    if (refusal) return problem(refusal);
    const { link } = JSON.parse(typeof body === "string" ? body : "{}");
    const name = this.links.get(link);
    if (link && name === undefined) return problem({ code: "BAD_SIGN_IN" });
    switch (`${method} ${new URL(address).pathname}`) {
      case "GET /v1/info":
        return Response.json({ urls: [] });
      case "GET /v1/me":
        return Response.json({ name: userOf(token), scopes: ["receive"] });
      case "GET /v1/sign-in-methods":
        return Response.json({ history: String(this.epoch), issuers: [{ issuer: "club", provider: "Club login" }] });
      case "POST /v1/sign-ins/preview":
        return Response.json({ issuer: "club", name });
      case "POST /v1/sign-ins":
        this.links.delete(link);
        return Response.json({ name, token: `${name}-${link}` });
      case "POST /v1/sign-ins/start":
        return Response.json({ url: "https://provider.example.com/?state=s", state: "s", verifier: "v" });
      case "DELETE /v1/me/sign-in":
        this.refuse(token);
        return new Response(null, { status: 204 });
      default:
        return problem({ code: "UNKNOWN_NAME" });
    }
  }
}

const userOf = (token: string) => token.split("-")[0];

class FakeSocket {
  token = "";
  onopen = () => {};
  onclose = () => {};
  onmessage: (event: { data: string }) => void = () => {};
  readonly #router;
  #announced: string | undefined;

  constructor(router: FakeRouter) {
    this.#router = router;
    router.sockets.add(this);
    queueMicrotask(() => (router.isReachable ? this.onopen() : this.onclose()));
  }

  send(text: string) {
    const { hello, attach, ping, detach } = JSON.parse(text);
    if (hello) this.#announced = hello.name;
    if (attach) this.#attach(attach.token);
    if (ping) this.push({ pong: {} });
    if (detach) queueMicrotask(() => this.onclose());
  }

  push(frame: object) {
    queueMicrotask(() => this.onmessage({ data: JSON.stringify(frame) }));
  }

  close() {
    this.#router.sockets.delete(this);
  }

  #attach(token: string) {
    const { refusals, epoch } = this.#router;
    const name = userOf(token);
    const code = (this.#announced ?? name) === name ? refusals.get(token)?.code : "BAD_TOKEN";
    this.token = token;
    if (code) this.push({ error: { code } });
    else this.push({ attached: { name, epoch, scopes: ["receive"], incarnation: "1", term: "1" } });
  }
}
