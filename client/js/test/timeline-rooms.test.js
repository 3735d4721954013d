// Jumps, threads and channels in a timeline.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually } from "./support/fake.js";
import { FakeRoom } from "./support/room.js";

const sequences = ({ items }) => items.map(({ sequence }) => sequence);
const ends = (timeline) => [sequences(timeline)[0], sequences(timeline).at(-1), timeline.hasOlder, timeline.hasNewer, timeline.anchor];
const requests = (room, kind) => room.cluster.socket.sent("requests").flatMap((frame) => frame.requests.flatMap((request) => request[kind] ?? []));

async function opened(room, options) {
  const timeline = room.client.timeline("lobby", options);
  await eventually(() => timeline.loaded);
  await room.settled();
  return timeline;
}

/** Holds the responses back, and returns the function that releases them. */
function hold(room) {
  const { promise: held, resolve: release } = Promise.withResolvers();
  room.late = () => held;
  return release;
}

test("a jump takes at most three requests, and a trimmed target opens at the oldest message", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(1_000);
  room.readUpTo = 699;
  const timeline = await opened(room, { around: "unread" });
  assert.deepEqual([ends(timeline), room.requests.length], [[675, 724, true, true, "lobby/700"], 3]);

  await timeline.loadAround("lobby/990");
  assert.deepEqual([ends(timeline), room.requests.length], [[951, 1_000, true, false, "lobby/990"], 5]);
  room.trimmed = 100;
  await timeline.loadAround("lobby/7");
  assert.deepEqual(ends(timeline), [101, 125, false, true, "lobby/101"]);
  room.readUpTo = 1_000;
  await timeline.loadAround("unread");
  assert.deepEqual(ends(timeline), [951, 1_000, true, false, undefined]);

  await assert.rejects(timeline.loadAround("other/7"), { code: "BAD_ID" });
  assert.throws(() => room.client.timeline("lobby", { around: "other/7" }), RangeError);
});

test("a new member's list opens at the first message that the router counts as unread", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(303);
  room.firstUnread = 301;

  assert.deepEqual(ends(await opened(room, { around: "unread" })), [254, 303, true, false, "lobby/301"]);
});

test("a replaced jump never shows, a send cancels one, and a failed one is repeated", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(1_000);
  const timeline = await opened(room);
  const anchors = new Set();
  timeline.subscribe(() => anchors.add(timeline.anchor));

  let release = hold(room);
  const jumps = [timeline.loadAround("lobby/100")];
  await sleep(1);
  jumps.push(timeline.loadAround("lobby/990"));
  release();
  await Promise.all(jumps);

  release = hold(room);
  const cancelled = timeline.loadAround("lobby/200");
  await sleep(1);
  void timeline.send("hi");
  release();
  await cancelled;
  assert.deepEqual([[...anchors], timeline.hasNewer], [[undefined, "lobby/990"], false]);

  room.failures = 2;
  await timeline.loadAround("lobby/300");
  assert.equal(timeline.error.code, "UNAVAILABLE");
  await eventually(() => timeline.anchor === "lobby/300");
});

test("a timeline watches its channel from the first signal until it closes, and again after a new join", async (t) => {
  const room = await FakeRoom.open(t);
  const timeline = await opened(room);
  const announce = () => room.signal({ changed: { conversation: "lobby", last_sequence: String(room.append(1)) } });
  announce();
  await eventually(() => room.watched && timeline.items.length === 1);
  room.push(room.append(1));
  assert.deepEqual(sequences(timeline), [1, 2]);

  room.signal({ watch_ended: { conversation: "lobby" } });
  const selections = room.cluster.socket.sent("watch").length;
  announce();
  await eventually(() => room.cluster.socket.sent("watch").length > selections && room.watched);
  timeline.close();
  await eventually(() => !room.watched);
});

test("a room without replies skips empty pages, and its read mark covers the hidden replies", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(1);
  room.append(20, { thread: 1 });
  const timeline = await opened(room, { thread: "none" });
  assert.deepEqual([timeline.items.map(({ replies, lastReply }) => [replies, lastReply]), timeline.hasOlder], [[[20, 21]], false]);

  timeline.markRead();
  const before = timeline.items;
  room.push(room.append(1, { thread: 1 }));
  assert.notEqual(timeline.items, before, "a view must learn that it can mark more");
  timeline.markRead();
  await eventually(() => requests(room, "mark_read").length === 2);
  assert.deepEqual(requests(room, "mark_read").map((mark) => mark.up_to_sequence), ["21", "22"]);
});

test("a mark with upTo covers neither later messages nor the replies after them", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(5);
  room.append(1, { thread: 1 });
  const timeline = await opened(room, { thread: "none" });

  timeline.markRead({ upTo: 3 });
  timeline.markRead({ upTo: 5 });

  await eventually(() => requests(room, "mark_read").length === 2);
  assert.deepEqual(requests(room, "mark_read").map((mark) => mark.up_to_sequence), ["3", "6"]);
});

test("a send keeps its thread and its mentions in the saved state and through the application", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(1);
  const timeline = await opened(room, { thread: 1 });
  const mentions = ["bob"];
  void timeline.send("hi", { mentions });
  mentions.push("carol");
  await eventually(() => requests(room, "send").length === 1);
  const labels = ({ thread, mentions }) => [Number(thread), mentions];
  const saved = timeline.save();

  const posts = [];
  const resumed = room.client.timeline("lobby", { thread: 1, saved, send: async (post) => (posts.push(post), { id: `lobby/${room.append(1, { sender: "alice", thread: 1, mentions: ["bob"] })}` }) });
  await eventually(() => resumed.items[0].pending === false);
  assert.deepEqual([requests(room, "send")[0], timeline.items[0], posts[0], resumed.items[0]].map(labels), Array(4).fill([1, ["bob"]]));
  assert.deepEqual(room.client.timeline("lobby", { saved }).items, []);
});

for (const seed of [1, 2, 3]) {
  test(`timelines never show a gap, and end with the history after jumps, lost pushes and late pages, seed ${seed}`, async (t) => {
    let state = seed;
    const below = (limit) => Math.floor(((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * limit);
    const pick = (choices) => choices[below(choices.length)];
    const room = await FakeRoom.open(t);
    room.append(3);
    const post = () => room.append(pick([1, 1, 1, 9]), { thread: pick([undefined, undefined, 1, 2, 3]) });
    for (let count = 0; count < 30; count++) post();
    const timelines = await Promise.all([undefined, "none", 1].map((thread) => opened(room, { thread, maxMessages: 12 })));
    const selected = (timeline) => room.messages.filter(({ thread = "none" }) => [undefined, thread].includes(timeline.thread));
    const gaps = [];
    for (const timeline of timelines) {
      timeline.subscribe((items) => {
        const ids = selected(timeline).map(({ id }) => id);
        const start = ids.indexOf(items[0]?.id);
        if (items.some(({ id }, index) => id !== ids[start + index])) gaps.push(sequences(timeline));
      });
    }
    // The test releases each response, so the seed also fixes their order.
    const late = [];
    const target = () => 1 + below(room.messages.length);

    for (let round = 0; round < 4; round++) {
      room.late = () => new Promise((resolve) => late.push(resolve));
      const jumps = new Map();
      for (let step = 0; step < 60; step++) {
        const timeline = pick(timelines);
        const respond = () => late.splice(below(late.length), 1)[0]?.();
        const jump = () => void timeline.loadAround(`lobby/${jumps.set(timeline, target()).get(timeline)}`);
        const edit = () => (room.change(target(), { text: `edit ${round}.${step}` }), room.signal({ changed: { conversation: "lobby" } }));
        pick([
          ...[respond, respond, respond, respond, respond, jump, edit, post],
          () => room.push(post()),
          () => room.push(target()),
          () => void timeline.refresh(),
          () => void timeline.loadOlder(),
          () => void timeline.loadNewer(),
          () => (jumps.delete(timeline), void timeline.loadNewest()),
        ])();
        await new Promise(setImmediate);
      }
      // A lost push shows only by the gap before the next one.
      room.push(post());
      room.signal({ changed: { conversation: "lobby" } });
      room.late = async () => {};
      for (const resolve of late.splice(0)) resolve();

      for (const timeline of timelines) {
        const all = selected(timeline);
        const view = ({ id, text, replies }) => [id, text, replies];
        const isCurrent = () => {
          const start = timeline.hasOlder ? all.findIndex(({ id }) => id === timeline.items[0]?.id) : 0;
          const expected = all.slice(start, timeline.hasNewer ? start + timeline.items.length : undefined);
          return timeline.items.length > 0 && JSON.stringify(timeline.items.map(view)) === JSON.stringify(expected.map(view));
        };
        await room.settled();
        await eventually(isCurrent);
        const reached = all.filter(({ id }) => Number(id.split("/")[1]) < jumps.get(timeline)).length;
        if (jumps.has(timeline)) await eventually(() => [all[reached]?.id, all[reached - 1]?.id].includes(timeline.anchor) && timeline.anchor);
      }
    }
    assert.deepEqual(gaps, []);
  });
}

test("a thread stays reachable after the retention has deleted its root", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(2);
  room.append(1, { thread: 1 });
  const earlier = await opened(room, { thread: "none" });
  const shown = ({ items }) => items.map(({ sequence, text, placeholder, replies }) => ({ sequence, text, placeholder, replies }));

  room.trimmed = 2;
  await earlier.refresh();
  assert.deepEqual(shown(earlier), [{ sequence: 1, text: "", placeholder: true, replies: 1 }]);

  room.append(1, { thread: 1 });
  await earlier.refresh();
  for (const timeline of [earlier, await opened(room, { thread: "none" })]) {
    assert.deepEqual(shown(timeline), [{ sequence: 1, text: "", placeholder: true, replies: 2 }]);
  }
});
