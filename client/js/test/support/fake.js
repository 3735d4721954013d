import assert from "node:assert/strict";
import { connect } from "../../src/index.js";
import { until } from "../../src/time.js";

// The session and its lists must work in React Native, which has none of these.
for (const name of ["window", "document", "navigator"]) delete globalThis[name];
Object.defineProperty(crypto, "subtle", { value: undefined });
// Node.js loads its HTTP classes on first use, which would delay a test's first request and shorten the pause after it.
await Response.json({}).text();

export async function eventually(condition, timeoutMs = 20_000) {
  assert.ok(await until(() => Boolean(condition()), performance.now() + timeoutMs), `timed out: ${condition}`);
}

/** Routers that the test plays by hand. They accept every Attach unless `refusals` has an error left. */
export class FakeCluster {
  sockets = [];
  errors = [];
  refusals = [];
  attached = { name: "alice", scopes: ["receive"], incarnation: "7", term: "1", epoch: "100", body_bytes_max: 1000, unsettled_requests_max: 100 };
  frozen = false;
  /** False plays a proxy that drops the Upgrade header. */
  upgrades = true;
  status = { recipients: [{ peer: "bob", state: "SENT" }], more: false };

  get socket() {
    return this.sockets.at(-1);
  }

  async connect(context, options = {}) {
    const cluster = this;
    this.client = await connect({
      url: ["http://localhost:1", "http://localhost:2"],
      token: "secret",
      reconnectMinMs: 1,
      onError: (error) => this.errors.push(error),
      fetch: async (url) => Response.json(url.pathname === "/v1/me" ? { name: "alice" } : this.status),
      WebSocket: class extends FakeSocket {
        constructor(url) {
          super(cluster, url);
        }
      },
      ...options,
    });
    context.after(() => this.client.close({ timeoutMs: 0 }));
    return this.client;
  }

  /** Ends the stream, with a last frame if there is one, and waits until the client has attached again or given up. */
  async breakStream(frame) {
    if (frame) this.socket.push(frame);
    else this.socket.onclose();
    await eventually(() => this.client.state !== "reconnecting");
  }
}

class FakeSocket {
  frames = [];
  bufferedAmount = 0;

  constructor(cluster, url) {
    this.cluster = cluster;
    this.url = url;
    cluster.sockets.push(this);
    queueMicrotask(() => (cluster.upgrades ? this.onopen() : this.onerror()));
  }

  send(text) {
    const frame = JSON.parse(text);
    this.frames.push(frame);
    queueMicrotask(() => {
      if (frame.attach) this.#attach();
      else if (frame.ping && !this.cluster.frozen) this.push({ pong: { idle_ping_ms: this.cluster.attached.idle_ping_ms } });
      else if (frame.detach) this.onclose();
    });
  }

  #attach() {
    const { attached, refusals } = this.cluster;
    const error = refusals.shift();
    if (error) this.push({ error });
    else this.push({ attached }, ".");
  }

  close() {}

  push(frame, prefix = "") {
    this.onmessage({ data: prefix + JSON.stringify(frame) });
  }

  sent(kind) {
    return this.frames.flatMap((frame) => frame[kind] ?? []);
  }

  /** The sends on this stream, as "sequence:text". */
  get sends() {
    return this.sent("requests").flatMap((frame) =>
      frame.requests.map(({ send }, index) => `${Number(frame.first_sequence) + index}:${atob(send.bodies[0])}`),
    );
  }

  get confirmed() {
    return Number(this.sent("cursor_ack").at(-1)?.inbox_sequence ?? 0);
  }

  get credit() {
    return this.sent("credit").reduce((sum, credit) => sum + credit.deliveries, 0);
  }

  accept(first, count = 1) {
    const sent = { conversation: "alice~bob", first_message_sequence: String(first), sent_at_ms: "1", recipients: 1 };
    this.push({ outcomes: { runs: [{ first_sequence: String(first), count, sent }] } });
  }

  deliver(first, texts, expiresAt = 9e12) {
    const messages = { conversation: "alice~bob", first_sequence: String(first), sender: "bob", sent_at_ms: "5" };
    Object.assign(messages, { expires_at_ms: String(expiresAt), bodies: texts.map((text) => btoa(text)) });
    const deliveries = [{ inbox_sequence: String(first), messages }];
    this.push({ deliveries: { deliveries, up_to_inbox_sequence: String(first + texts.length - 1), clock_ms: "1000" } });
  }

  receipt(inbox, kind, sequence) {
    const receipt = { kind, peer: "bob", conversation: "alice~bob", from_sequence: String(sequence), up_to_sequence: String(sequence) };
    this.push({ deliveries: { deliveries: [{ inbox_sequence: String(inbox), receipt }], up_to_inbox_sequence: String(inbox) } });
  }
}

/** Plays the HTTP side of a queue. `grant` answers the waiting request for a lease. */
export function fakeQueue({ extension = {} } = {}) {
  const job = { text: "", sender: "bob", sent_at: "2027-01-01T00:00:00Z", expires_at: "2027-01-02T00:00:00Z" };
  const queue = { settled: [], job };
  queue.fetch = async ({ pathname, search }, { body, signal }) => {
    const action = pathname.split("/").at(-1);
    if (action === "extend") return Response.json(extension);
    if (action !== "leases") queue.settled.push(`${action} ${JSON.parse(body).jobs}`);
    if (!search) return Response.json({ jobs: [] });
    return new Promise((resolve, reject) => {
      signal.addEventListener("abort", reject);
      queue.grant = (...ids) => resolve(Response.json({ lease: "1", lease_ms: 30, jobs: ids.map((id) => ({ id, ...job })) }));
    });
  };
  return queue;
}
