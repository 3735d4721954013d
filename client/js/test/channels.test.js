import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "./support/fake.js";
import { connected } from "./support/lists.js";
import { FakeRoom } from "./support/room.js";

async function watching(t, { messages = 0, handle = () => {}, ...options } = {}) {
  const room = await FakeRoom.open(t);
  room.append(messages);
  const events = [];
  const listener = ({ sequence }) => (events.push(sequence), handle());
  const watch = await room.client.watchChannel("Lobby", listener, { onGap: (gap) => events.push(gap), onEnd: ({ code }) => events.push(code), ...options });
  await eventually(() => room.watched);
  return { room, watch, events };
}

const range = (first, last) => Array.from({ length: last - first + 1 }, (_, index) => first + index);

test("a watch starts after the last message, drops repeats, and repairs a gap and an outage", async (t) => {
  const { room, events } = await watching(t, { messages: 2 });
  room.append(2);
  room.push(2, 3, 3, 4);
  await eventually(() => events.length === 2);
  room.append(3);
  room.push(7, 6);
  await eventually(() => events.length === 5);

  room.append(500);
  room.failures = 2;
  await room.cluster.breakStream();
  assert.deepEqual(room.cluster.socket.sent("watch").map(({ channels }) => channels), [["lobby"]]);
  await eventually(() => events.length === 505);
  assert.deepEqual(events, range(3, 507));
});

test("a slow listener gets from the history what did not fit into memory", async (t) => {
  const { promise: blocked, resolve: release } = Promise.withResolvers();
  const { room, events } = await watching(t, { handle: () => blocked });
  await room.settled();
  room.append(8, { text: "x".repeat(200_000) });
  room.push(...range(1, 8));
  await eventually(() => events.length === 1);
  room.requests.length = 0;
  release();
  await eventually(() => events.length === 8);
  assert.deepEqual([events, room.requests[0].get("after")], [range(1, 8), "3"]);
});

test("a watch reports trimmed messages, and the end of the membership after the last message", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(5);
  room.trimmed = 3;
  const events = [];
  const record = (event) => events.push(event.sequence ?? event.code ?? event);
  await room.client.watchChannel("lobby", record, { after: 1, onGap: record, onEnd: record });
  await eventually(() => events.length === 3);
  room.append(1);
  room.signal({ watch_ended: { conversation: "lobby" } });
  await eventually(() => events.length === 5);
  assert.deepEqual(events, [{ first: 2, last: 3 }, 4, 5, 6, "NOT_A_MEMBER"]);
});

test("watches share a selection, which is repeated after dropped signals and emptied by the last close", async (t) => {
  const { room, watch, events } = await watching(t);
  const other = await room.client.watchChannel("lobby", () => {});
  const selections = () => room.cluster.socket.sent("watch").map(({ channels }) => channels);
  watch.close();
  room.append(1);
  room.signal({ watching: {} });
  await eventually(() => other.position === 1);
  other.close();
  await eventually(() => !room.watched);
  assert.deepEqual([selections(), events], [[["lobby"], ["lobby"], undefined], []]);
});

test("a watch and a timeline read their channel again after dropped signals, but not after another selection", async (t) => {
  const { room } = await watching(t);
  const timeline = room.client.timeline("lobby");
  await eventually(() => timeline.loaded);
  room.signal({ changed: { conversation: "lobby", last_sequence: String(room.append(1)) } });
  await timeline.refresh();
  await room.settled();
  const readsAfter = async (action) => {
    room.requests.length = 0;
    action();
    await room.settled();
    return room.requests.length;
  };

  assert.equal(await readsAfter(() => room.client.watch({})), 0);
  assert.equal(await readsAfter(() => room.signal({ watching: {} })), 2);
});

test("a request asks for its recipients, and a send has only the labels that it was given", async (t) => {
  const { cluster, client } = await connected(t);
  const results = [client.request("bob", "a"), client.send("bob", "b", { mentions: [] }), client.send("bob", "c", { thread: 7, mentions: ["bob"] })];
  const settled = Promise.allSettled(results);
  await eventually(() => cluster.socket.sent("requests").length > 0);

  const sends = cluster.socket.sent("requests").flatMap(({ requests }) => requests.map(({ send }) => [send.needs_recipients, send.thread, send.mentions]));
  assert.deepEqual(sends, [[true, undefined, undefined], [undefined, undefined, undefined], [undefined, "7", ["bob"]]]);
  await client.close({ timeoutMs: 0 });
  await settled;
});

test("bad threads and mentions are refused before they reach a router", async (t) => {
  const { client } = await connected(t);
  for (const sender of [client, client.http]) {
    await assert.rejects(sender.send("bob", "", { thread: "lobby/1" }), RangeError);
    await assert.rejects(sender.send("bob", "", { mentions: "bob" }), TypeError);
    for (const mentions of [["ann,bob"], ["@ann"], Array(51).fill("ann")]) await assert.rejects(sender.send("bob", "", { mentions }), { code: "BAD_MENTIONS" });
  }
});
