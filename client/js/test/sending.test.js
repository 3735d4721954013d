import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually, FakeCluster } from "./support/fake.js";

test("resends unsettled requests with their sequences at the next router", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const sends = ["a", "b", "c"].map((text) => client.send("bob", text));
  await eventually(() => cluster.socket.sends.length === 3);
  cluster.socket.accept(1);
  cluster.attached.last_sequence = "2";

  await cluster.breakStream({ going_away: {} });

  assert.equal(cluster.socket.url, "ws://localhost:2/v1/ws");
  assert.equal(cluster.socket.sent("attach")[0].resume_incarnation, "7");
  assert.deepEqual(cluster.socket.sends, ["2:b", "3:c"]);
  cluster.socket.accept(2, 2);
  assert.deepEqual((await Promise.all(sends)).map((sent) => sent.id), ["alice~bob/1", "alice~bob/2", "alice~bob/3"]);
});

test("an unknown incarnation fails the written requests and renumbers the waiting ones", async (t) => {
  const cluster = new FakeCluster();
  cluster.attached.unsettled_requests_max = 1;
  const client = await cluster.connect(t);
  const written = assert.rejects(client.send("bob", "a"), { code: "OUTCOME_UNKNOWN", retryable: false });
  const waiting = client.send("bob", "b");
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.refusals.push({ code: "UNKNOWN_INCARNATION" });

  await cluster.breakStream();

  await written;
  assert.equal(cluster.socket.sent("attach")[0].resume_incarnation, "0");
  assert.deepEqual(cluster.socket.sends, ["1:b"]);
  cluster.socket.accept(1);
  await waiting;
});

test("a new epoch ends the client without resending", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const written = assert.rejects(client.send("bob", "a"), { code: "OUTCOME_UNKNOWN" });
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.attached.epoch = "200";

  await cluster.breakStream();

  await written;
  assert.deepEqual(cluster.socket.sends, []);
  await assert.rejects(client.send("bob", "b"), { code: "CLUSTER_CHANGED" });
});

test("a timeout tells a written request from a waiting one, and leaves no hole in the sequences", async (t) => {
  const cluster = new FakeCluster();
  cluster.attached.unsettled_requests_max = 1;
  const client = await cluster.connect(t, { requestTimeoutMs: 20 });

  await Promise.all([
    assert.rejects(client.send("bob", "a"), { code: "OUTCOME_UNKNOWN" }),
    assert.rejects(client.send("bob", "b"), { code: "UNAVAILABLE", retryable: true }),
  ]);
  await cluster.breakStream();

  assert.deepEqual(cluster.socket.sends, ["1:a"]);
});

test("bounds the outbox in count and in bytes", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t, { maxOutboxRequests: 2, maxOutboxBytes: 1500 });
  await assert.rejects(client.send("bob", new Uint8Array(1001)), { code: "BODY_TOO_LARGE", hint: /large-files\.md/ });
  const sends = [client.send("bob", new Uint8Array(900))];
  await assert.rejects(client.send("bob", new Uint8Array(900)), { code: "OUTBOX_FULL" });
  sends.push(client.send("bob", "b"));
  await assert.rejects(client.send("bob", "c"), { code: "OUTBOX_FULL" });

  cluster.socket.accept(1, 2);
  await Promise.all(sends);
  const again = client.send("bob", new Uint8Array(900));
  await eventually(() => cluster.socket.sends.length === 3);
  cluster.socket.accept(3);
  await again;
});

test("leaves a frozen router", async (t) => {
  const cluster = new FakeCluster();
  await cluster.connect(t, { pingIntervalMs: 5, silenceTimeoutMs: 15 });
  await eventually(() => cluster.socket.sent("ping").length > 6);
  assert.equal(cluster.sockets.length, 1);

  cluster.frozen = true;

  await eventually(() => cluster.sockets.length > 1);
});

test("a send outlasts its timeout while its upload moves, but not once it has stalled", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t, { requestTimeoutMs: 100 });
  const heartbeats = setInterval(() => cluster.socket.push({ outcomes: {} }), 1);
  t.after(() => clearInterval(heartbeats));
  const [slow, stalled] = [client.send("bob", "a"), client.send("bob", "b")].map((send) => send.then(({ id }) => id, ({ code }) => code));

  await sleep(250);
  cluster.socket.accept(1);
  clearInterval(heartbeats);

  assert.deepEqual([await slow, await stalled], ["alice~bob/1", "OUTCOME_UNKNOWN"]);
});

test("passes an idempotency key to the router", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);

  const calls = Promise.allSettled([client.send("bob", "a", { idempotencyKey: "k1" }), client.request("bob", "b", { idempotencyKey: "k2" })]);
  await eventually(() => cluster.socket.sends.length === 2);
  const keys = cluster.socket.sent("requests")[0].requests.map(({ send }) => send.idempotency_key);
  await client.close({ timeoutMs: 0 });
  await calls;

  assert.deepEqual(keys, ["k1", "k2"]);
});

test("refuses an invalid order key or instance label", async (t) => {
  const client = await new FakeCluster().connect(t);

  for (const orderKey of ["", 7, null, "a\n", "\ud800", "é".repeat(65)]) await assert.rejects(client.send("jobs", "a", { orderKey }), /orderKey/);
  for (const instance of [7, "a\n", "x".repeat(65)]) assert.throws(() => client.queue("jobs").work(() => {}, { instance }), /instance/);
});

test("a refusal tells how long to wait", async (t) => {
  const cluster = new FakeCluster();
  const sending = (await cluster.connect(t)).send("bob", "hi");
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.socket.push({ outcomes: { runs: [{ first_sequence: "1", count: 1, refused: { code: "RATE_LIMITED", retry_after_ms: "1500" } }] } });

  await assert.rejects(sending, { code: "RATE_LIMITED", retryAfterMs: 1_500 });
});
