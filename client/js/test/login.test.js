import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeCluster } from "./support/fake.js";

const problem = (code, status) => Response.json({ code }, { status, headers: { "Content-Type": "application/problem+json" } });
/** Each stream as "port:name", with the name of its Hello. */
const streams = ({ sockets }) => sockets.map((socket) => `${new URL(socket.url).port}:${socket.sent("hello")[0]?.name ?? ""}`);
const identifying = (t) => t.mock.fn(async () => Response.json({ name: "alice", scopes: ["receive"] }));

test("a login takes one WebSocket and no HTTP request", async (t) => {
  const [cluster, fetch] = [new FakeCluster(), identifying(t)];

  const client = await cluster.connect(t, { fetch });

  assert.deepEqual([client.name, streams(cluster), fetch.mock.callCount()], ["alice", ["1:"], 0]);
});

test("a login waits for no timer", { timeout: 20_000 }, async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });

  assert.equal((await new FakeCluster().connect(t)).state, "connected");
});

test("a redirect or an unreachable router causes no HTTP request", async (t) => {
  const [cluster, fetch] = [new FakeCluster(), identifying(t)];
  cluster.refusals.push({ code: "NOT_LEADER", retryable: true });
  Object.defineProperty(cluster, "upgrades", { get: () => cluster.sockets.length > 1 });

  await cluster.connect(t, { fetch });

  assert.deepEqual([streams(cluster), fetch.mock.callCount()], [["1:", "2:", "1:"], 0]);
});

test("later streams name the peer, so that no router accepts another user's token", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);

  await cluster.breakStream();

  assert.deepEqual([client.state, streams(cluster)], ["connected", ["1:", "2:alice"]]);
});

test("a refused token fails connect without calling a listener", async (t) => {
  const [cluster, states] = [new FakeCluster(), []];
  cluster.refusals.push({ code: "BAD_TOKEN" });

  const connecting = cluster.connect(t, { fetch: async () => problem("BAD_TOKEN", 401), onState: (state) => states.push(state) });

  await assert.rejects(connecting, { code: "BAD_TOKEN", retryable: false });
  assert.deepEqual([states, cluster.errors], [[], []]);
});

test("a token function that keeps failing is the cause of a failed connect", async (t) => {
  const cluster = new FakeCluster();

  await assert.rejects(cluster.connect(t, { token: () => Promise.reject(new Error("down")), connectTimeoutMs: 20 }), { code: "TOKEN_UNAVAILABLE" });
  assert.deepEqual([cluster.sockets, cluster.errors], [[], []]);
});

test("if no WebSocket opens, HTTP reveals the refusal of a proxy", async (t) => {
  const cluster = new FakeCluster();
  cluster.upgrades = false;
  const fetch = async () => new Response("", { status: 401, headers: { "WWW-Authenticate": "Basic" } });

  await assert.rejects(cluster.connect(t, { fetch }), { code: "PROXY_REFUSED" });
});

test("if a proxy leaves WebSockets unanswered, HTTP reveals a bad token", async (t) => {
  const WebSocket = class {
    close() {}
  };

  const connecting = new FakeCluster().connect(t, { WebSocket, attachTimeoutMs: 5, fetch: async () => problem("BAD_TOKEN", 401) });

  await assert.rejects(connecting, { code: "BAD_TOKEN" });
});
