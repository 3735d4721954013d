// Schedules, cancellations and notices: races, which only a fake can play reliably.
import assert from "node:assert/strict";
import { test } from "node:test";
import { scheduleRequest } from "../src/schedules.js";
import { eventually, FakeCluster, fakeQueue } from "./support/fake.js";

test("a schedule needs exactly one valid due time", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);

  for (const due of [undefined, {}, { delayMs: 1, at: new Date() }, { at: "tomorrow" }, { at: new Date(NaN) }]) {
    await assert.rejects(client.schedule("bob", "x", due), TypeError);
  }
  for (const delayMs of [-1, NaN, Infinity, "5"]) await assert.rejects(client.schedule("bob", "x", { delayMs }), RangeError);

  assert.deepEqual(cluster.socket.sent("requests"), []);
});

test("a retraction skips its prefetched message, and notices are confirmed in inbox order", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const seen = [];
  const { promise: gate, resolve: release } = Promise.withResolvers();
  client.onNotice(({ type }) => seen.push(type));
  client.subscribe(({ text }) => seen.push(text) && gate);
  const notice = (inbox, kind) => ({ inbox_sequence: inbox, notice: { conversation: "alice~bob", at_ms: "9", ...kind } });

  cluster.socket.deliver(1, ["slow", "secret", "kept"]);
  const deliveries = [notice("4", { retraction: { sender: "bob", from_sequence: "2", up_to_sequence: "2" } }), notice("5", { future: {} })];
  cluster.socket.push({ deliveries: { deliveries, up_to_inbox_sequence: "5" } });
  release();
  await eventually(() => cluster.socket.confirmed === 5);

  assert.deepEqual([seen, cluster.socket.credit], [["slow", "kept", "retracted"], 5]);
  await cluster.breakStream();
  assert.deepEqual(cluster.socket.sent("subscribe")[0].last_received, { inbox_sequence: "5", at_ms: "9" });
});

test("a job whose cancellation overtakes its lease is returned without being started", async (t) => {
  const [cluster, queue, started] = [new FakeCluster(), fakeQueue(), []];
  const client = await cluster.connect(t, { fetch: queue.fetch });
  client.queue("jobs").work(({ id }) => started.push(id), { concurrency: 2 });
  await cluster.breakStream();
  await eventually(() => queue.grant);

  cluster.socket.push({ signal: { cancelled_job: { queue: "jobs", sequence: "1" } } });
  queue.grant("jobs/1", "jobs/2");
  await eventually(() => queue.settled.length === 2);

  assert.deepEqual([started, queue.settled.sort()], [["jobs/2"], ["confirm jobs/2", "return jobs/1"]]);
  assert.equal(cluster.socket.sent("watch")[0].cancelled_jobs, true);
});

test("without the signal, an extension aborts only the cancelled job of its lease", async (t) => {
  const [cluster, queue] = [new FakeCluster(), fakeQueue({ extension: { cancelled: ["jobs/2"] } })];
  cluster.attached.scopes = [];
  const client = await cluster.connect(t, { fetch: queue.fetch });
  const signals = [];
  const handler = async ({ signal }) => {
    signals.push(signal);
    await eventually(() => signals[1]?.aborted);
    signal.throwIfAborted();
  };
  client.queue("jobs").work(handler, { concurrency: 2 });
  await eventually(() => queue.grant);

  queue.grant("jobs/1", "jobs/2");
  await eventually(() => queue.settled.length === 2);

  assert.deepEqual(queue.settled.sort(), ["confirm jobs/1", "release jobs/2"]);
  assert.deepEqual([signals[1].reason.code, cluster.errors, cluster.socket.sent("watch")], ["CANCELLED", [], []]);
});

// A router of version 0.8.0 answers with EXPIRED and a flag. The options have no effect.
for (const [answered, options] of [["CANCELLED", {}], ["EXPIRED", {}], ["CANCELLED", { exactStates: false, reportCancellations: false }]]) {
  test(`a cancellation that the router calls ${answered} is CANCELLED, with the options ${JSON.stringify(options)}`, async (t) => {
    const state = "CANCELLED";
    const cluster = new FakeCluster();
    const ended = { peer: "bob", state: answered, cancelled: true };
    // The response to both the status query and the wait for a reply.
    cluster.status = { ...ended, recipients: [ended], job: ended };
    const client = await cluster.connect(t, options);
    const receipts = [];
    client.onReceipt((receipt) => receipts.push(receipt.state));
    client.subscribeToReceipts();

    const request = client.request("bob", "question");
    await eventually(() => cluster.socket.sends.length === 1);
    cluster.socket.accept(1);
    await assert.rejects(request, (error) => error.code === state && error.outcome.state === state);
    const waiting = client.track("alice~bob/1").delivered();
    const receipt = { kind: "EXPIRED", cancelled: true, peer: "bob", conversation: "alice~bob", from_sequence: "1", up_to_sequence: "1" };
    cluster.socket.push({ deliveries: { deliveries: [{ inbox_sequence: "1", receipt }], up_to_inbox_sequence: "1" } });
    await assert.rejects(waiting, { code: state });
    await assert.rejects(client.track("alice~bob/1").delivered(), { code: state });
    const { recipients, job } = await client.http.status("alice~bob/1");

    assert.deepEqual([receipts, recipients[0].state, job.state], [[state], state, state]);
  });
}

test("warns about a schedule in the past", async (t) => {
  const warn = t.mock.method(console, "warn", () => {});

  for (const at of [new Date(Date.now() + 3_600_000), new Date(0)]) scheduleRequest("bob", "", { at });

  assert.equal(warn.mock.callCount(), 1);
  assert.match(warn.mock.calls[0].arguments[0], /1970.* is in the past/);
});
