import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../src/index.js";
import { sleep } from "../src/time.js";
import { eventually, FakeCluster } from "./support/fake.js";

const BAD_TOKEN = { code: "BAD_TOKEN" };
const refusal = () => Response.json(BAD_TOKEN, { status: 401, headers: { "Content-Type": "application/problem+json" } });

test("asks for a new token when one expires, without reporting an error", async (t) => {
  const cluster = new FakeCluster();
  let issued = 0;
  await cluster.connect(t, { token: async () => `jwt-${++issued}` });

  await cluster.breakStream({ error: BAD_TOKEN });

  assert.deepEqual([cluster.socket.sent("attach"), cluster.errors], [[{ token: "jwt-2", resume_incarnation: "7" }], []]);
});

test("keeps trying while new tokens are rejected or the token function throws", async (t) => {
  const cluster = new FakeCluster();
  let calls = 0;
  const token = () => {
    if (++calls === 2 || calls === 3) throw new Error("the provider is down");
    return `jwt-${calls}`;
  };
  const client = await cluster.connect(t, { token });
  cluster.refusals.push(...Array(5).fill(BAD_TOKEN));

  await cluster.breakStream({ error: BAD_TOKEN });

  assert.equal(client.state, "connected");
  assert.deepEqual(new Set(cluster.errors.map(({ code }) => code)), new Set(["TOKEN_UNAVAILABLE", "BAD_TOKEN"]));
});

test("a fixed token that is rejected ends the client", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);

  await cluster.breakStream({ error: BAD_TOKEN });

  assert.deepEqual([client.state, cluster.errors[0].retryable], ["closed", false]);
});

test("connect and a worker outlast rejected tokens", async (t) => {
  const refusalsLeft = { "/v1/me": 5, "/v1/queues/jobs/leases": 5 };
  const fetch = async ({ pathname }, { signal }) => {
    if (refusalsLeft[pathname]-- > 0) return refusal();
    if (pathname === "/v1/me") return Response.json({ name: "alice" });
    return new Promise((resolve, reject) => signal.addEventListener("abort", reject));
  };
  const cluster = new FakeCluster();
  cluster.refusals.push(BAD_TOKEN);
  const client = await cluster.connect(t, { token: () => "jwt", fetch });

  const worker = client.queue("jobs").work(() => {});

  await eventually(() => worker.stopped || refusalsLeft["/v1/queues/jobs/leases"] < 0);
  assert.equal(worker.stopped, false);
});

test("requests share the calls of the token function, which back off", async () => {
  let calls = 0;
  const api = new HttpApi({ url: "http://localhost:1", token: async () => `jwt-${++calls}`, fetch: async () => refusal(), reconnectMinMs: 60_000 });

  for (let round = 0; round < 3; round++) await Promise.allSettled(Array.from({ length: 10 }, () => api.me()));

  assert.equal(calls, 2);
});

test("a token function that hangs is called again", { timeout: 5_000 }, async (t) => {
  let calls = 0;

  const client = await new FakeCluster().connect(t, { token: () => (calls++ === 0 ? new Promise(() => {}) : "jwt"), requestTimeoutMs: 20 });

  assert.equal(client.state, "connected");
});

test("a client makes no request with the token of the next user", async (t) => {
  let [expired, current] = ["", "alice-1"];
  const reactions = [];
  const fetch = async ({ pathname }, { headers }) => {
    const token = headers.get("Authorization").split(" ")[1];
    if (token === expired) return refusal();
    if (pathname === "/v1/me") return Response.json({ name: token.split("-")[0] });
    reactions.push(token);
    return new Response(null, { status: 204 });
  };
  const { http } = await new FakeCluster().connect(t, { token: () => current, fetch, reconnectMaxMs: 1 });

  [expired, current] = [current, "ben-1"];
  await assert.rejects(http.react("team/1", "👍"), { code: "BAD_TOKEN", retryable: true });
  current = "alice-2";
  await sleep(5);
  await http.react("team/1", "👍");

  assert.deepEqual(reactions, ["alice-2"]);
});
