// A temporary refusal of a reply must use no attempt, and must not repeat the handler's work.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, FakeCluster, fakeQueue } from "./support/fake.js";

const TEMPORARY = ["RATE_LIMITED", "FANOUT_LIMITED", "INBOX_FULL", "INBOX_BYTES_FULL", "OVERLOADED", "STORAGE_LOW", "UPGRADE_PENDING"];
const LONG_WAIT = { code: "RATE_LIMITED", retry_after_ms: "60000" };

/**
 * @param {import("node:test").TestContext} t
 * @param {object} [options]
 */
async function connected(t, options) {
  const [cluster, queue] = [new FakeCluster(), fakeQueue()];
  return { cluster, queue, client: await cluster.connect(t, { fetch: queue.fetch, ...options }) };
}

/**
 * Waits for the send with this sequence, and refuses it or else accepts it.
 * @param {FakeCluster} cluster
 * @param {number} sequence
 * @param {object} [refusal]
 */
async function answer({ socket }, sequence, refusal) {
  await eventually(() => socket.sent("requests").some((frame) => frame.first_sequence === String(sequence) && frame.requests[0].send), 5_000);
  if (!refusal) socket.accept(sequence);
  else socket.push({ outcomes: { runs: [{ first_sequence: String(sequence), count: 1, refused: { retryable: true, ...refusal } }] } });
}

/** @param {Awaited<ReturnType<typeof connected>>} fixture */
async function working({ client, queue }) {
  const worker = client.queue("jobs").work((job) => job.reply("answer"));
  await eventually(() => queue.grant);
  queue.grant("jobs/1");
  return worker;
}

for (const code of TEMPORARY) {
  test(`a worker repeats only its reply after ${code}`, async (t) => {
    const fixture = await connected(t);
    await working(fixture);

    await answer(fixture.cluster, 1, { code });
    await answer(fixture.cluster, 2);

    await eventually(() => fixture.queue.settled.length > 0);
    assert.deepEqual(fixture.queue.settled, ["confirm jobs/1"]);
  });
}

test("a handler waits for the stated time, and reports the wait once", async (t) => {
  const { cluster, client } = await connected(t);
  client.subscribe((message) => client.reply(message, "answer"), { maxAttempts: 1 });
  cluster.socket.deliver(1, ["question"]);
  const start = performance.now();

  await answer(cluster, 1, { code: "RATE_LIMITED", retry_after_ms: "300" });
  await answer(cluster, 2, { code: "RATE_LIMITED", retry_after_ms: "1" });
  await answer(cluster, 3);

  await eventually(() => cluster.socket.confirmed === 1);
  assert.ok(performance.now() - start >= 299);
  assert.deepEqual(cluster.errors.map(({ code }) => code), ["RATE_LIMITED"]);
});

test("a reply outlasts the request timeout, and is sent once", async (t) => {
  const { cluster, client } = await connected(t, { requestTimeoutMs: 50 });
  client.subscribe((message) => message.reply("answer"));
  cluster.socket.deliver(1, ["question"]);
  await eventually(() => cluster.socket.sends.length > 0);
  await assert.rejects(client.send("bob", "later"));

  cluster.socket.accept(1, 2);

  await eventually(() => cluster.socket.confirmed === 1 || cluster.errors.length > 0);
  assert.deepEqual([cluster.errors, cluster.socket.sends.filter((send) => send.endsWith("answer"))], [[], ["1:answer"]]);
});

test("a permanent refusal fails the attempt", async (t) => {
  const fixture = await connected(t);
  await working(fixture);

  await answer(fixture.cluster, 1, { code: "NOT_PERMITTED", retryable: false });

  await eventually(() => fixture.queue.settled.length > 0);
  assert.deepEqual(fixture.queue.settled, ["release jobs/1"]);
});

test("closing the worker ends the wait and returns the job", async (t) => {
  const fixture = await connected(t);
  const worker = await working(fixture);
  await answer(fixture.cluster, 1, LONG_WAIT);
  await eventually(() => fixture.cluster.errors.length > 0);

  await worker.close({ timeoutMs: 0 });

  assert.deepEqual(fixture.queue.settled, ["return jobs/1"]);
  await eventually(() => fixture.cluster.errors.some(({ cause }) => cause?.code === "CLOSED"));
});

for (const [event, code, expiresAt, happen] of [
  ["closing the client", "CLOSED", undefined, ({ client }) => client.close({ timeoutMs: 0 })],
  ["a cancellation", "RATE_LIMITED", undefined, ({ cluster }) => cluster.socket.push({ deliveries: { ended: [{ first: "1", last: "1" }] } })],
  ["the time to live", "RATE_LIMITED", 1_300, () => {}],
]) {
  test(`${event} ends the wait of a handler`, async (t) => {
    const fixture = await connected(t);
    let failure;
    fixture.client.subscribe((message) => message.reply("answer").catch((error) => (failure = error)));
    fixture.cluster.socket.deliver(1, ["question"], expiresAt);
    await answer(fixture.cluster, 1, LONG_WAIT);
    await eventually(() => fixture.cluster.errors.length > 0, 5_000);

    await happen(fixture);

    await eventually(() => failure);
    assert.equal(failure.code, code);
  });
}

test("a job whose time to live ends during the wait is returned", async (t) => {
  const fixture = await connected(t);
  fixture.queue.job.expires_at = "2027-01-01T00:00:00.1Z";
  await working(fixture);

  await answer(fixture.cluster, 1, LONG_WAIT);

  await eventually(() => fixture.queue.settled.length > 0);
  assert.deepEqual(fixture.queue.settled, ["return jobs/1"]);
});

test("a reply after the handler's end fails at once", async (t) => {
  const { cluster, client } = await connected(t);
  let received;
  client.subscribe((message) => void (received = message));
  cluster.socket.deliver(1, ["question"]);
  await eventually(() => cluster.socket.confirmed === 1);

  const refused = assert.rejects(received.reply("late"), { code: "RATE_LIMITED" });
  await answer(cluster, 1, LONG_WAIT);

  await refused;
});

test("a suspension ends a waiting request with its own code", async (t) => {
  const queue = fakeQueue();
  let polling = false;
  const fetch = (url, options) => {
    if (!url.pathname.endsWith("/reply")) return queue.fetch(url, options);
    polling = true;
    return new Promise((_, reject) => options.signal.addEventListener("abort", reject));
  };
  const { cluster, client } = await connected(t, { fetch });
  const ended = assert.rejects(client.request("bob", "question"), ({ code, outcome }) => code === "SUSPENDED" && outcome.id === "alice~bob/1");
  await answer(cluster, 1);
  await eventually(() => polling);

  cluster.socket.push({ error: { code: "SUSPENDED" } });

  await ended;
});
