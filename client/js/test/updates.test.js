import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { eventually } from "./support/fake.js";
import { connected } from "./support/lists.js";

/** Longer than a list waits before it reads. */
const QUIET_MS = 150;

const stored = (sequence, fields) => ({ id: `hall/${sequence}`, sender: "bob", group: "hall", text: `m${sequence}`, content_type: "text/plain", sent_at: new Date(sequence).toJSON(), ...fields });
const run = (sequence, { text = `m${sequence}`, ...fields } = {}) => ({ conversation: "hall", first_sequence: String(sequence), sender: "bob", sent_at_ms: String(sequence), bodies: [btoa(text)], ...fields });
const history = (messages, revision) => Response.json({ messages, more: false, revision });
const row = (last, fields) => Response.json({ conversations: [{ conversation: "hall", name: "hall", group: true, channel: true, last_message: stored(last), read_up_to: last, unread: 0, ...fields }] });

async function session(t) {
  const all = await connected(t, { format: 20 });
  const signal = (content) => all.cluster.socket.push({ signal: content });
  const update = (last, fields) => signal({ updated: { conversation: "hall", last_sequence: String(last), ...fields } });
  const assertNoRead = async () => {
    await sleep(QUIET_MS);
    assert.deepEqual(all.calls.map(({ url }) => url.pathname), []);
  };
  return { ...all, signal, update, assertNoRead };
}

async function openList(t, first) {
  const all = await session(t);
  const list = all.client.conversationList({ threads: "apart" });
  all.signal({ watching: {} });
  (await all.next()).resolve(first);
  await eventually(() => list.loaded);
  const counts = () => [list.items[0].unread, list.items[0].unreadMentions, list.items[0].firstUnread];
  return { ...all, list, counts };
}

async function openTimeline(t, first = [stored(1)]) {
  const all = await session(t);
  const timeline = all.client.timeline("hall");
  all.signal({ watching: {} });
  (await all.next()).resolve(history(first, "e-1-5"));
  await eventually(() => all.cluster.socket.frames.some(({ watch }) => watch?.channels));
  all.update(1, { previous_revision: "e-1-5", revision: "e-1-5" });
  all.signal({ watching: { continued: true } });
  return { ...all, timeline, texts: () => timeline.items.map(({ text }) => text) };
}

test("a list counts pushed messages, marks and retractions without a read", async (t) => {
  const { update, signal, counts, list, assertNoRead } = await openList(t, row(1));

  update(5, { brief: true, messages: [run(2), run(3, { thread: "1" }), run(4, { mentions: ["alice"] }), run(5)] });
  assert.deepEqual(counts(), [3, 1, 2]);
  signal({ read: { conversation: "hall", up_to_sequence: "2" } });
  assert.deepEqual(counts(), [2, 1, 4]);
  update(5, { brief: true, revised: [run(4, { retracted: true, text: "" }), run(5, { text: "start", omitted_bytes: [5_000] })] });

  assert.deepEqual(counts(), [1, 0, 5]);
  const { text, bytes, binary } = list.items[0].lastMessage;
  assert.deepEqual([text, bytes, binary], ["start", 5_000, false]);
  await assertNoRead();
});

test("a list reads after the retraction of a message that the routers counted, and applies the pushes in between", async (t) => {
  const { update, next, counts, assertNoRead } = await openList(t, row(3, { read_up_to: 1, unread: 2, first_unread: 2 }));

  update(3, { brief: true, revised: [run(2, { retracted: true, text: "" })] });
  const read = await next();
  update(4, { brief: true, messages: [run(4)] });
  read.resolve(row(3, { read_up_to: 1, unread: 1, first_unread: 3 }));

  await eventually(() => counts()[2] === 3);
  assert.deepEqual(counts(), [2, 0, 3]);
  await assertNoRead();
});

test("a timeline applies pushed changes without a read, and keeps its own reactions", async (t) => {
  const { update, timeline, texts, assertNoRead } = await openTimeline(t, [stored(1, { reactions: [{ key: "x", count: 1, mine: true }] })]);

  update(2, { previous_revision: "e-1-5", revision: "e-1-10", messages: [run(2)], revised: [run(1, { text: "edited", reactions: [{ key: "x", count: 2 }] })] });
  assert.deepEqual(texts(), ["edited", "m2"]);
  assert.deepEqual(timeline.items[0].reactions, [{ key: "x", count: 2, mine: true }]);
  update(2, { previous_revision: "e-1-10", revision: "e-1-11", own_reactions: true, revised: [run(1, { reactions: [{ key: "x", count: 1 }] })] });

  assert.equal(timeline.items[0].reactions[0].mine, false);
  await assertNoRead();
});

test("after a reconnect, a timeline reads only if the channel has moved", async (t) => {
  const { cluster, update, signal, next, texts, assertNoRead } = await openTimeline(t);
  const reconnect = async (revision) => {
    await cluster.breakStream();
    update(1, { previous_revision: revision, revision });
    signal({ watching: {} });
  };

  await reconnect("e-1-5");
  await assertNoRead();
  await reconnect("e-1-6");
  (await next()).resolve(history([], "e-1-6"));
  (await next()).resolve(history([stored(1, { text: "edited" })], "e-1-6"));

  await eventually(() => texts()[0] === "edited");
});

test("a late push of a message keeps the changes that a read has passed", async (t) => {
  const { update, refresh, timeline, texts } = await openTimeline(t);
  await refresh(timeline, [history([], "e-1-6"), history([stored(2, { text: "edited" })], "e-1-9")]);

  update(2, { previous_revision: "e-1-5", revision: "e-1-6", messages: [run(2)] });
  update(2, { previous_revision: "e-1-6", revision: "e-1-9", revised: [run(2, { text: "edited" })] });

  assert.deepEqual(texts(), ["m1", "edited"]);
});

test("an idle list reads once an hour, or once a minute without a subscription", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval", "Date"] });
  const { client, list } = await openList(t, row(1));
  const refresh = t.mock.method(list, "refresh", async () => {});
  const readsIn = (minutes) => {
    refresh.mock.resetCalls();
    for (let i = 0; i < minutes; i++) t.mock.timers.tick(60_000);
    return refresh.mock.callCount();
  };

  assert.equal(readsIn(3), 3);
  client.subscribeToReceipts();
  assert.deepEqual([readsIn(59), readsIn(1)], [0, 1]);
});

test("a timeline reads once a minute after its watch has ended, because a former member gets no signal", async (t) => {
  t.mock.timers.enable({ apis: ["setInterval", "Date"] });
  const { client, timeline, signal } = await openTimeline(t);
  const refresh = t.mock.method(timeline, "refresh", async () => {});
  client.subscribeToReceipts();
  t.mock.timers.tick(60_000);
  assert.equal(refresh.mock.callCount(), 0);

  signal({ watch_ended: { conversation: "hall" } });
  t.mock.timers.tick(60_000);

  assert.equal(refresh.mock.callCount(), 1);
});
