import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "./support/fake.js";
import { open, page, problem, stored } from "./support/lists.js";

test("a late delivery does not undo an edit, and a late page does not drop a delivery", async (t) => {
  const { cluster, read, texts } = await open(t);
  await read(page([stored(1, "edited")]));
  await read(() => (cluster.socket.deliver(1, ["original", "second"]), page([])));
  assert.deepEqual(texts(), ["edited", "second"]);

  await read(page([stored(2, "second, edited")]));
  assert.deepEqual(texts(), ["edited", "second, edited"]);
});

test("an expired revision reloads, and the next read removes a late delivery of an erased message", async (t) => {
  const { cluster, read, texts } = await open(t);
  await read(page([stored(1, "erased")]));
  await read(page([], "r2"), problem("REVISION_EXPIRED"), page([], "r2"));
  assert.deepEqual(texts(), []);

  cluster.socket.deliver(1, ["erased"]);
  await read(page([], "r2"));
  assert.deepEqual(texts(), []);
});

test("a send appears once if the history overtakes its outcome, and a resumed one keeps its idempotency key", async (t) => {
  const { cluster, timeline, read, texts, next } = await open(t);
  await read(page([]));
  void timeline.send("hi");
  void timeline.send("hi");
  await read(page([stored(1, "hi", "alice")]));
  (await next()).resolve(page([stored(1, "hi", "alice")]));
  await eventually(() => timeline.items.map(({ pending }) => pending).join() === "false,true");

  const resumed = await open(t, { saved: timeline.save() });
  const keys = ({ socket }) => socket.sent("requests").flatMap(({ requests }) => requests.map(({ send }) => send.idempotency_key));
  assert.deepEqual(resumed.texts(), texts());
  for (const each of [cluster, resumed.cluster]) {
    await eventually(() => keys(each).length === 1);
    each.socket.accept(1);
    await eventually(() => keys(each).length === 2);
  }
  assert.equal(new Set(keys(cluster)).size, 2);
  assert.deepEqual(keys(resumed.cluster), keys(cluster));
});

test("a refused send stays until it is discarded", async (t) => {
  const { timeline } = await open(t);
  assert.equal(await timeline.send("x".repeat(1_001)), undefined);
  assert.equal(timeline.items[0].error.code, "BODY_TOO_LARGE");
  timeline.discard(timeline.items[0].key);
  assert.deepEqual(timeline.items, []);
});

test("the list is bounded, and a foreign or damaged state is ignored", async (t) => {
  const { cluster, client, timeline, read, texts } = await open(t, { maxMessages: 2 });
  await read(page([]));
  cluster.socket.deliver(1, ["a", "b", "c"]);
  assert.deepEqual([texts(), timeline.hasOlder], [["b", "c"], true]);

  for (const saved of [timeline.save(), "{"]) {
    const other = client.timeline("carol", { saved });
    other.close();
    assert.deepEqual(other.items, []);
  }
});

test("a reaction key that a URL would resolve is refused", async (t) => {
  const { http } = (await open(t)).client;
  for (const key of ["", ".", "..", [".."], undefined]) {
    await assert.rejects(http.react("alice~bob/1", key), TypeError);
    await assert.rejects(http.unreact("alice~bob/1", key), TypeError);
  }
});
