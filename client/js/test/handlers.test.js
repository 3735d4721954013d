// Handlers of the wrong kind, and the values that handlers and callbacks can throw.
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, FakeCluster, fakeQueue } from "./support/fake.js";

const GENERATORS = { generator: function* () {}, "async generator": async function* () {} };

/**
 * @param {import("node:test").TestContext} t
 * @param {object} [options]
 */
async function connected(t, options) {
  const [cluster, queue] = [new FakeCluster(), fakeQueue()];
  return { cluster, queue, client: await cluster.connect(t, { fetch: queue.fetch, ...options }) };
}

test("refuses a handler that a call would not run", async (t) => {
  const { client } = await connected(t);

  for (const handler of [undefined, class {}, ...Object.values(GENERATORS)]) {
    assert.throws(() => client.subscribe(handler), TypeError);
    assert.throws(() => client.queue("jobs").work(handler), TypeError);
    assert.throws(() => client.onNotice(handler), TypeError);
    assert.throws(() => client.onReceipt(handler), TypeError);
  }
});

for (const [kind, generator] of Object.entries(GENERATORS)) {
  test(`a wrapped ${kind} neither confirms nor rejects a message`, async (t) => {
    const { cluster, client } = await connected(t);
    client.subscribe(async () => generator(), { maxAttempts: 1 });

    cluster.socket.deliver(1, ["a", "b"]);
    await eventually(() => cluster.errors.length > 0 || cluster.socket.confirmed > 0);
    await client.close();

    assert.deepEqual([cluster.socket.confirmed, cluster.socket.sent("requests")], [0, []]);
    assert.match(cluster.errors[0].message, /generator/);
  });

  test(`a wrapped ${kind} returns its job and stops the worker`, async (t) => {
    const { cluster, queue, client } = await connected(t);
    const worker = client.queue("jobs").work(() => generator());
    await eventually(() => queue.grant);

    queue.grant("jobs/1");
    await eventually(() => queue.settled.length > 0);

    assert.deepEqual([queue.settled, worker.stopped], [["return jobs/1"], true]);
    assert.match(cluster.errors[0].message, /generator/);
  });
}

test("a worker keeps its slot whatever the handler and onError throw", async (t) => {
  t.mock.method(console, "error", () => {});
  const { queue, client } = await connected(t, { onError: () => Promise.reject(new Error("the log server is down")) });
  const unreadable = Object.defineProperty(new Error(), "message", { get: () => assert.fail("unreadable") });
  const revoked = Proxy.revocable({}, {});
  revoked.revoke();
  const thrown = [undefined, null, Symbol("s"), 1n, Object.create(null), "\ud800", unreadable, revoked.proxy];
  client.queue("jobs").work(({ sequence }) => Promise.reject(thrown[sequence - 1]));

  for (let sequence = 1; sequence <= thrown.length; sequence++) {
    await eventually(() => queue.grant);
    queue.grant(`jobs/${sequence}`);
    queue.grant = undefined;
    await eventually(() => queue.settled.length === sequence);
  }

  assert.deepEqual(queue.settled, thrown.map((_, index) => `release jobs/${index + 1}`));
});
