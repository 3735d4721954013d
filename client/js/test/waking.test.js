// Devices that sleep, and pages that are hidden or frozen.
import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { FakeCluster } from "./support/fake.js";

const turn = () => new Promise(setImmediate);
const STEP_MS = 100;

/** Connects a client in a page. The test controls the timers and, separately, the clock. */
async function onPage(t, { idlePingMs, ...options } = {}) {
  const [document, window] = [Object.assign(new EventTarget(), { hidden: false }), new EventTarget()];
  const bound = (name) => window[name].bind(window);
  const globals = { document, addEventListener: bound("addEventListener"), removeEventListener: bound("removeEventListener") };
  Object.assign(globalThis, globals);
  const cluster = new FakeCluster();
  cluster.attached.idle_ping_ms = idlePingMs;
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const clock = { now: 0 };
  t.mock.method(Date, "now", () => clock.now);
  const client = await cluster.connect(t, options);
  t.after(() => Object.keys(globals).forEach((name) => delete globalThis[name]));
  const pass = async (ms, clockMs = ms) => {
    clock.now += clockMs;
    t.mock.timers.tick(ms);
    await turn();
  };
  const run = async (ms) => {
    for (let passed = 0; passed < ms; passed += STEP_MS) await pass(STEP_MS);
  };
  /** Lets the current socket swallow all frames, and returns the time until the client leaves it. */
  const silence = async (wake = () => {}) => {
    cluster.socket.send = () => {};
    wake();
    const start = clock.now;
    while (client.state === "connected") await pass(STEP_MS);
    const left = clock.now - start;
    await pass(STEP_MS);
    return left;
  };
  const emit = (type) => (type === "online" ? window : document).dispatchEvent(new Event(type));
  return { cluster, client, document, window, clock, pass, run, silence, emit };
}

async function times(count, action) {
  const results = [];
  while (results.length < count) results.push(await action());
  return results;
}

test("a dead socket does not lengthen the next timeout", async (t) => {
  const { silence } = await onPage(t);

  assert.deepEqual(await times(5, silence), Array(5).fill(6_000));
});

for (const [cause, begin] of [
  ["a download", (socket) => socket.push("part", "+")],
  ["an upload", (socket) => socket.push({ outcomes: {} })],
]) {
  test(`the timeout doubles for ${cause}`, async (t) => {
    const { cluster, silence } = await onPage(t);

    assert.deepEqual(await times(3, () => silence(() => begin(cluster.socket))), [6_000, 11_000, 21_000]);
  });
}

test("the timeout doubles while routers are slow to attach, and then returns", async (t) => {
  const { cluster, clock, silence } = await onPage(t);
  // The fake router asks for a refusal before it accepts a session.
  cluster.refusals.shift = () => void (clock.now += 3_000);
  assert.deepEqual(await times(2, silence), [6_000, 11_000]);

  delete cluster.refusals.shift;
  assert.deepEqual(await times(2, silence), [21_000, 6_000]);
});

for (const event of ["visibilitychange", "resume", "online"]) {
  test(`after ${event}, a client leaves a dead socket within 3 s, and keeps a live one`, async (t) => {
    const { cluster, run, silence, emit } = await onPage(t, { idlePingMs: 25_000 });
    assert.deepEqual(await times(5, () => silence(() => emit(event))), Array(5).fill(3_000));

    for (let count = 0; count < 10; count++) emit(event);
    await run(10_000);
    assert.equal(cluster.sockets.length, 6);
  });
}

test("a client that comes online does not wait for its backoff", async (t) => {
  const { cluster, client, emit } = await onPage(t, { reconnectMinMs: 5_000 });
  cluster.socket.onclose();

  emit("online");
  emit("visibilitychange");
  await turn();

  assert.deepEqual([client.state, cluster.sockets.length], ["connected", 2]);
});

test("a late timer reveals a sleep that no event reports", async (t) => {
  const { pass, silence } = await onPage(t);
  await pass(900, 3_600_000);

  assert.equal(await silence(), 3_100);
});

test("a hidden page whose timers run once per minute leaves a dead socket at the second", async (t) => {
  const { cluster, client, document, pass } = await onPage(t);
  document.hidden = true;
  await times(3, () => pass(1_000, 60_000));
  assert.equal(cluster.sockets.length, 1);

  cluster.frozen = true;
  assert.deepEqual(await times(2, () => pass(1_000, 60_000).then(() => client.state)), ["connected", "reconnecting"]);
});

test("slow timers do not stretch the timeout", async (t) => {
  const { cluster, client, pass, run } = await onPage(t);
  await run(2_000);
  cluster.frozen = true;

  assert.deepEqual(await times(3, () => pass(1_000, 5_000).then(() => client.state)), ["connected", "connected", "reconnecting"]);
});

test("a busy event loop reads its frames before it judges the router", async (t) => {
  const { cluster, pass, run } = await onPage(t);
  await run(2_000);
  cluster.frozen = true;
  await run(1_000);

  await pass(1_000, 20_000);
  cluster.frozen = false;
  cluster.socket.push({ pong: {} });
  await run(10_000);

  assert.equal(cluster.sockets.length, 1);
});

test("a frozen page closes its session, and resumes it with its unsettled sends", async (t) => {
  const { cluster, client, run, emit } = await onPage(t);
  const sending = client.send("bob", "hello");
  await turn();
  const closed = t.mock.method(cluster.socket, "close").mock;

  emit("freeze");
  await run(10_000);
  assert.deepEqual([client.state, closed.callCount(), cluster.sockets.length], ["reconnecting", 1, 1]);

  emit("resume");
  await turn();
  assert.deepEqual([cluster.socket.sent("attach")[0].resume_incarnation, cluster.socket.sends], ["7", ["1:hello"]]);
  cluster.socket.accept(1);
  await sending;
});

test("a closed client leaves no listener on the page", async (t) => {
  const { cluster, client, document, window } = await onPage(t);
  const types = ["visibilitychange", "freeze", "resume", "online"];
  const listeners = () => types.flatMap((type) => [...getEventListeners(document, type), ...getEventListeners(window, type)]);
  cluster.socket.onclose();
  t.mock.timers.tick(STEP_MS);
  await turn();
  assert.equal(listeners().length, 4);

  await client.close({ timeoutMs: 0 });
  assert.equal(listeners().length, 0);
});
