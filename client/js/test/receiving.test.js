import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually, FakeCluster } from "./support/fake.js";

/** Subscribes with a handler that blocks on the text "slow" until `release` is called. */
async function subscribed(t) {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const seen = [];
  const { promise: gate, resolve: release } = Promise.withResolvers();
  client.subscribe(async (message) => {
    seen.push(message.text);
    if (message.text === "slow") await gate;
  });
  return { cluster, client, seen, release };
}

test("confirms after the handler, and drops what is pushed again after a reconnect", async (t) => {
  const { cluster, seen, release } = await subscribed(t);
  cluster.socket.deliver(1, ["a", "slow", "c"]);
  await eventually(() => cluster.socket.confirmed === 1);

  await cluster.breakStream();
  assert.equal(cluster.socket.sent("subscribe")[0].after_inbox_sequence, "1");
  assert.deepEqual(cluster.socket.sent("subscribe")[0].last_received, { inbox_sequence: "3", at_ms: "5" });
  assert.equal(cluster.socket.confirmed, 1);
  cluster.socket.deliver(2, ["slow", "c"]);
  release();

  await eventually(() => cluster.socket.confirmed === 3);
  assert.deepEqual(seen, ["a", "slow", "c"]);
  assert.equal(cluster.socket.credit, 2);
});

test("retries a handler that throws before it goes on", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const calls = [];
  const handler = (message) => {
    if (calls.push(`${message.text}${cluster.socket.confirmed}`) < 3) throw new Error("not yet");
  };
  client.subscribe(handler, { retryMinMs: 1 });

  cluster.socket.deliver(1, ["a", "b"]);

  await eventually(() => cluster.socket.confirmed === 2);
  assert.deepEqual(calls, ["a0", "a0", "a0", "b0"]);
  assert.deepEqual(cluster.errors.map((error) => error.cause.message), ["not yet", "not yet"]);
});

test("skips a prefetched message that has ended", async (t) => {
  const { cluster, seen, release } = await subscribed(t);
  cluster.socket.deliver(1, ["slow", "b", "c"]);
  cluster.socket.push({ deliveries: { ended: [{ first: "2", last: "2" }], up_to_inbox_sequence: "3" } });
  release();

  await eventually(() => cluster.socket.confirmed === 3);
  assert.deepEqual(seen, ["slow", "c"]);
  assert.equal(cluster.socket.credit, 3);
});

test("confirms an expired message only after the router has recorded the expiry", async (t) => {
  const { cluster, seen } = await subscribed(t);
  cluster.socket.deliver(1, ["late"], 999);
  await sleep(30);
  assert.deepEqual(cluster.socket.sent("requests")[0].requests, [{ expire_deliveries: { ranges: [{ first: "1", last: "1" }] } }]);
  assert.equal(cluster.socket.confirmed, 0);

  cluster.socket.push({ outcomes: { runs: [{ first_sequence: "1", count: 1, done: {} }] } });

  await eventually(() => cluster.socket.confirmed === 1);
  assert.deepEqual(seen, []);
});

test("close confirms the running call and starts no other", async (t) => {
  const { cluster, client, seen, release } = await subscribed(t);
  cluster.socket.deliver(1, ["slow", "b"]);

  const closed = client.close();
  release();
  await closed;

  assert.deepEqual(seen, ["slow"]);
  assert.deepEqual(cluster.socket.frames.slice(-2), [{ cursor_ack: { inbox_sequence: "1" } }, { detach: { forget_incarnation: true } }]);
  await assert.rejects(client.send("bob", "a"), { code: "CLOSED" });
});

test("tracks receipts that precede the outcome, and reports each once", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const states = [];
  client.onReceipt((receipt) => states.push(receipt.state));
  client.subscribeToReceipts();
  const sends = Promise.all([client.send("bob", "a"), client.send("bob", "b")]);
  cluster.socket.receipt(1, "READ", 1);
  await cluster.breakStream();
  cluster.socket.receipt(1, "READ", 1);
  cluster.socket.receipt(2, "EXPIRED", 2);
  cluster.socket.accept(1, 2);
  const [first, second] = await sends;

  await client.track(first.id).delivered("bob", { timeoutMs: 1 });
  await assert.rejects(client.track(second.id).read("bob"), { code: "EXPIRED" });
  await eventually(() => cluster.socket.confirmed === 2);
  assert.deepEqual(states, ["READ", "EXPIRED"]);
});

test("tracks by polling without a subscription", async (t) => {
  const cluster = new FakeCluster();
  const tracked = (await cluster.connect(t)).track("alice~bob/1");
  cluster.status.recipients[0].state = "DELIVERED";

  await tracked.delivered("bob");
  await assert.rejects(tracked.read("bob", { timeoutMs: 250 }), { code: "TIMEOUT" });
  await assert.rejects(tracked.read("carol"), { code: "UNKNOWN_NAME" });
});

test("confirms a rejected message only after the outcome, and counts attempts across a reconnect", async (t) => {
  const cluster = new FakeCluster();
  const attempts = [];
  const handler = ({ attempt }) => {
    attempts.push(attempt);
    throw new Error(`cut ${"🙂"[0]}`);
  };
  (await cluster.connect(t)).subscribe(handler, { maxAttempts: 2, retryMinMs: 20_000 });
  cluster.socket.deliver(1, ["a"]);
  await eventually(() => cluster.errors.length === 1);
  await cluster.breakStream();
  cluster.socket.deliver(1, ["a"]);
  await sleep(30);
  const rejection = { inbox_sequence: "1", failure: { reason: "cut \ufffd", attempts: 2 } };
  assert.deepEqual(cluster.socket.sent("requests")[0].requests, [{ reject_delivery: rejection }]);
  assert.equal(cluster.socket.confirmed, 0);

  cluster.socket.push({ outcomes: { runs: [{ first_sequence: "1", count: 1, done: {} }] } });

  await eventually(() => cluster.socket.confirmed === 1);
  assert.deepEqual(attempts, [1, 2]);
});

test("hides a reply that arrives before the outcome of its request", async (t) => {
  const { cluster, client, seen } = await subscribed(t);
  const request = client.request("bob", "ping", { timeoutMs: 100 });
  await eventually(() => cluster.socket.sends.length === 1);
  const messages = { conversation: "alice~bob", first_sequence: "2", expires_at_ms: "9000000000000", in_reply_to: "alice~bob/1", bodies: [""] };

  cluster.socket.push({ deliveries: { deliveries: [{ inbox_sequence: "1", messages }], up_to_inbox_sequence: "1" } });
  await sleep(10);
  cluster.socket.accept(1);

  await assert.rejects(request, { code: "TIMEOUT" });
  await eventually(() => cluster.socket.confirmed === 1);
  assert.deepEqual(seen, []);
});

test("refuses to watch the presence of an invalid name", async (t) => {
  const { client } = await subscribed(t);

  assert.throws(() => client.watch({ presenceOf: ["a b"] }), RangeError);
});
