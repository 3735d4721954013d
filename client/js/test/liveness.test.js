import assert from "node:assert/strict";
import { test } from "node:test";
import { Liveness } from "../src/liveness.js";
import { FakeCluster } from "./support/fake.js";

const limits = { pingIntervalMs: 1_000, silenceTimeoutMs: 5_000 };
const ticks = (liveness, count, idlePingMs) => Array.from({ length: count }, () => liveness.tick(0, idlePingMs));

test("an idle client pings at the router's interval, even if that exceeds the silence timeout", () => {
  const liveness = new Liveness(limits);

  for (let round = 0; round < 3; round++) {
    assert.deepEqual(ticks(liveness, 9, 9_000), [...Array(8).fill("wait"), "ping"]);
    liveness.heard(false);
  }
});

test("the silence timeout starts with the unanswered ping", () => {
  const actions = ticks(new Liveness(limits), 20, 9_000);

  assert.equal(actions.indexOf("dead") - actions.indexOf("ping"), 5);
});

test("a request after a long idle time gets the whole silence timeout", () => {
  const liveness = new Liveness(limits);
  ticks(liveness, 8, 9_000);

  assert.deepEqual(ticks(liveness, 6, 0), [...Array(5).fill("ping"), "dead"]);
});

/** Connects to a router that asks for a ping every 25 s. The test then controls the time. */
async function crowded(t) {
  const cluster = new FakeCluster();
  cluster.attached.idle_ping_ms = 25_000;
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const timers = t.mock.method(globalThis, "setTimeout").mock;
  const client = await cluster.connect(t);
  const pass = async (seconds) => {
    for (let second = 0; second < seconds; second++) {
      t.mock.timers.tick(1_000);
      await new Promise(setImmediate);
    }
  };
  return { cluster, client, timers, pass };
}

test("an idle client sleeps until its next ping", { timeout: 20_000 }, async (t) => {
  const { cluster, timers, pass } = await crowded(t);
  timers.resetCalls();

  await pass(24);
  assert.deepEqual([cluster.socket.sent("ping").length, timers.callCount()], [0, 0]);
  await pass(51);
  assert.deepEqual([cluster.socket.sent("ping").length, timers.callCount()], [3, 5]);
});

test("a sleeping client leaves a frozen router after its next ping", { timeout: 20_000 }, async (t) => {
  const { cluster, client, pass } = await crowded(t);
  cluster.frozen = true;

  await pass(29);
  assert.equal(client.state, "connected");
  await pass(1);
  assert.equal(client.state, "reconnecting");
});

test("a request restores the checks of a sleeping client", { timeout: 20_000 }, async (t) => {
  const { cluster, client, pass } = await crowded(t);
  await pass(2);
  cluster.frozen = true;

  client.send("bob", "hello").catch(() => {});
  await new Promise(setImmediate);

  await pass(5);
  assert.equal(client.state, "connected");
  await pass(1);
  assert.equal(client.state, "reconnecting");
});
