import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually } from "./support/fake.js";
import { connected, open, page, stored } from "./support/lists.js";

/** The confirmations and read marks on the current stream, in order. */
const marks = ({ socket }) =>
  socket.frames.flatMap(({ cursor_ack: ack, requests }) => {
    return ack ? `confirm ${ack.inbox_sequence}` : (requests?.requests.map(({ mark_read: mark }) => `read ${mark.up_to_sequence}`) ?? []);
  });

const listed = (name, last, unread = last) => {
  const message = last ? { ...stored(last, `message ${last}`), id: `alice~${name}/${last}` } : null;
  return { conversation: `alice~${name}`, name, active_at: new Date(last).toJSON(), last_message: message, unread, read_up_to: last - unread };
};
const listing = (conversations, cursor) => Response.json({ conversations, cursor });
const counts = ({ items }) => items.map(({ name, unread }) => `${name} ${unread}`);

test("listeners come and go while the client confirms", async (t) => {
  const { cluster, client } = await connected(t, { autoConfirm: true });
  const texts = [];
  client.onMessage(() => texts.push("removed"))();
  client.onMessage(() => Promise.reject(new Error("broken")));
  const remove = client.onMessage(({ text }) => texts.push(text));
  cluster.socket.deliver(1, ["heard"]);
  await eventually(() => cluster.socket.confirmed === 1);
  remove();
  cluster.socket.deliver(2, ["unheard"]);
  await eventually(() => cluster.socket.confirmed === 2);

  assert.deepEqual([texts, cluster.errors[0].code], [["heard"], "LISTENER_FAILED"]);
});

for (const [name, markRead] of [
  ["the timeline's", ({ timeline }) => timeline.markRead()],
  ["the client's", ({ client, timeline }) => void client.markRead(timeline.items.at(-1).id).catch(() => {})],
]) {
  test(`${name} read mark from a listener follows the confirmation`, async (t) => {
    const session = await open(t);
    await session.read(page([]));
    session.client.subscribe(() => sleep(5));
    session.timeline.subscribe((items) => items.length > 0 && markRead(session));
    session.cluster.socket.deliver(1, ["hi"]);

    await eventually(() => marks(session.cluster).join().includes("confirm 1,read 1"), 2_000);
  });
}

test("a read mark waits for a message that the history showed first, and is not repeated", async (t) => {
  const { cluster, timeline, read } = await open(t, { client: { autoConfirm: true } });
  await read(page([stored(1, "shown")]));
  timeline.markRead();
  timeline.markRead();
  await sleep(0);
  cluster.socket.deliver(1, ["shown", "arrives later"]);

  await eventually(() => marks(cluster).length === 3);
  assert.deepEqual(marks(cluster), ["read 1", "confirm 2", "read 1"]);
});

test("a read mark clears the count offline, and survives the outage", async (t) => {
  const { cluster, client, timeline, read, refresh } = await open(t, { client: { requestTimeoutMs: 100, reconnectMaxMs: 5 } });
  const list = client.conversationList();
  await read(page([stored(1, "shown")]));
  await refresh(list, [listing([listed("bob", 1)])]);
  cluster.upgrades = false;
  cluster.socket.onclose();
  timeline.markRead();
  assert.deepEqual(counts(list), ["bob 0"]);
  await sleep(150);
  cluster.upgrades = true;

  await eventually(() => marks(cluster).includes("read 1"));
  assert.deepEqual(cluster.errors, []);
});

test("the items keep their identity until they or the timeline's state change", async (t) => {
  const { timeline, read } = await open(t);
  const { subscribe } = timeline;
  subscribe(() => {})();
  const loading = timeline.items;
  await read(page([]));
  assert.notEqual(timeline.items, loading);

  await read(page([stored(1, "one")]));
  void timeline.react("alice~bob/1", "👍");
  void timeline.send("two");
  const before = timeline.items;
  await read(page([]));
  assert.equal(timeline.items, before);
  await read(page([stored(2, "three")]));
  assert.deepEqual(timeline.items.map((item) => before.includes(item)), [true, false, true]);
});

test("typing is paced, and a message ends it", async (t) => {
  const { cluster, timeline, calls } = await open(t, { typing: true });
  timeline.signalTyping();
  timeline.signalTyping();
  cluster.socket.push({ signal: { typing: { conversation: "alice~bob", peer: "bob" } } });
  assert.deepEqual([cluster.socket.sent("watch")[0].typing, timeline.typists], [true, ["bob"]]);

  cluster.socket.deliver(1, ["hi"]);
  await sleep(10);
  assert.deepEqual([timeline.typists, calls.filter(({ method }) => method === "POST").length], [[], 1]);
});

test("a stop ends the typing signal once, and the next keystroke starts another", async (t) => {
  const { timeline, calls } = await open(t);
  for (const stopped of [true, false, false, true, true, false]) timeline.signalTyping({ stopped });
  await sleep(10);

  assert.deepEqual(calls.filter(({ method }) => method !== "GET").map(({ url, body }) => /true/.test(url.search + body)), [false, true, false]);
});

test("the next message and a read mark update the conversation list without a read", async (t) => {
  const { cluster, client, refresh, calls } = await connected(t);
  const list = client.conversationList();
  await refresh(list, [listing([listed("carol", 3), listed("bob", 1)])]);
  cluster.socket.deliver(2, ["new"]);
  assert.deepEqual([counts(list), list.items[0].lastMessage.text], [["bob 2", "carol 3"], "new"]);

  cluster.socket.push({ signal: { read: { conversation: "alice~bob", up_to_sequence: "2" } } });
  await sleep(150);
  assert.deepEqual([counts(list), calls], [["bob 0", "carol 3"], []]);
});

test("the first unread message comes from the router, and follows messages and read marks", async (t) => {
  const { cluster, client, refresh } = await connected(t);
  const list = client.conversationList();
  const firsts = () => Object.fromEntries(list.items.map(({ name, firstUnread }) => [name, firstUnread]));
  await refresh(list, [listing([{ ...listed("carol", 9, 2), first_unread: 8 }, { ...listed("bob", 5, 1), read_up_to: 0, first_unread: 5 }])]);
  cluster.socket.deliver(6, ["new"]);
  assert.deepEqual(firsts(), { carol: 8, bob: 5 });

  cluster.socket.push({ signal: { read: { conversation: "alice~bob", up_to_sequence: "6" } } });
  assert.deepEqual(firsts(), { carol: 8, bob: undefined });
  cluster.socket.deliver(7, ["next", "and another"]);
  assert.deepEqual(firsts(), { carol: 8, bob: 7 });
});

const note = (sequence) => ({ ...stored(sequence, "note", "alice"), id: `alice~alice/${sequence}` });

test("a note to oneself counts as unread, as at the router", async (t) => {
  const { cluster, client, refresh } = await connected(t);
  const list = client.conversationList();
  await refresh(list, [listing([{ ...listed("alice", 1), last_message: note(1) }])]);

  const sent = { conversation: "alice~alice", first_sequence: "2", sender: "alice", sent_at_ms: "2", bodies: [btoa("note")] };
  cluster.socket.push({ signal: { sent } });

  assert.deepEqual(counts(list), ["alice 2"]);
});

test("a timeline marks a note to oneself as read", async (t) => {
  const { cluster, client, refresh } = await connected(t);
  const timeline = client.timeline("alice");
  await refresh(timeline, [page([note(1)])]);

  timeline.markRead();
  await new Promise(setImmediate);

  assert.deepEqual(marks(cluster), ["read 1"]);
});

test("the conversation list marks a withheld last message", async (t) => {
  const { client, refresh } = await connected(t);
  const list = client.conversationList();
  const edited = { ...listed("bob", 1), last_message: { ...stored(1, ""), withheld: true } };

  await refresh(list, [listing([listed("carol", 3), edited])]);

  assert.deepEqual(list.items.map(({ lastMessage }) => lastMessage.withheld), [undefined, true]);
});

test("an older response does not undo a message, and the routers' count wins afterwards", async (t) => {
  const { cluster, client, refresh, next } = await connected(t);
  const list = client.conversationList();
  await refresh(list, [listing([listed("bob", 1)])]);
  await refresh(list, [() => (cluster.socket.deliver(2, ["new"]), listing([listed("bob", 1)]))]);
  assert.deepEqual(counts(list), ["bob 2"]);

  (await next()).resolve(listing([listed("bob", 0)]));
  await eventually(() => list.items[0].lastMessage === undefined);
  assert.deepEqual(counts(list), ["bob 0"]);
});

test("a refresh drops the conversations that ended, and loads no further page", async (t) => {
  const { client, refresh, next } = await connected(t);
  const list = client.conversationList({ pageSize: 2 });
  await refresh(list, [listing([listed("ann", 9), listed("bob", 8)], "after bob")]);
  await refresh(list, [listing([listed("bob", 8), listed("cleo", 7)])]);
  assert.deepEqual([counts(list), list.hasMore], [["bob 8"], true]);

  const loading = list.loadMore();
  const call = await next();
  call.resolve(listing([listed("cleo", 7)]));
  await loading;
  assert.deepEqual([call.url.searchParams.get("after"), counts(list), list.hasMore], ["after bob", ["bob 8", "cleo 7"], false]);
});

test("a preview tells a binary body from text with a replacement character", async (t) => {
  const { client, refresh } = await connected(t);
  const list = client.conversationList();
  const bodies = [Buffer.from([0x61, 0xff]), Buffer.concat([Buffer.alloc(500, "a"), Buffer.from([0xff])]), Buffer.from("a\uFFFD")];
  const rows = bodies.map((body, index) => {
    const row = listed(`peer${index}`, 9 - index);
    return { ...row, last_message: { ...row.last_message, text: undefined, body_base64: body.toString("base64") } };
  });
  await refresh(list, [listing(rows)]);

  assert.deepEqual(list.items.map(({ lastMessage }) => lastMessage.binary), [true, true, false]);
});
