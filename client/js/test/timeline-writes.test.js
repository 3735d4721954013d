import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually } from "./support/fake.js";
import { open, page, problem, stored } from "./support/lists.js";

const done = () => new Response(null, { status: 204 });

/** Accepts this many sends, and returns their texts. */
async function acceptSends({ socket }, count) {
  for (let sequence = 1; sequence <= count; sequence++) {
    await eventually(() => socket.sends.length >= sequence);
    socket.accept(sequence);
  }
  return socket.sends.map((send) => send.split(":")[1]);
}

function goOffline(cluster) {
  cluster.upgrades = false;
  cluster.socket.onclose();
}

async function goOnline(cluster) {
  cluster.upgrades = true;
  await eventually(() => cluster.client.state === "connected");
  cluster.socket.push({ signal: { watching: {} } });
}

test("messages keep their order after an outage that is longer than the request timeout", async (t) => {
  const { cluster, timeline } = await open(t, { client: { requestTimeoutMs: 300, reconnectMaxMs: 5 } });
  goOffline(cluster);
  const first = timeline.send("1");
  await sleep(200);
  void timeline.send("2");
  await first;
  void timeline.send("3");
  await goOnline(cluster);

  assert.deepEqual(await acceptSends(cluster, 3), ["1", "2", "3"]);
});

test("messages keep their order when the routers have forgotten the session", async (t) => {
  const { cluster, timeline } = await open(t, { client: { reconnectMaxMs: 5 } });
  void timeline.send("1");
  await eventually(() => cluster.socket.sends.length === 1);
  goOffline(cluster);
  void timeline.send("2");
  cluster.refusals.push({ code: "UNKNOWN_INCARNATION" });
  await goOnline(cluster);

  assert.deepEqual(await acceptSends(cluster, 2), ["1", "2"]);
});

test("a pending item has its content type and headers, and keeps its key", async (t) => {
  const { cluster, timeline, read } = await open(t);
  await read(page([]));
  const sending = timeline.send("{}", { contentType: "application/json", headers: { kind: "photo" } });
  const [{ key, contentType, headers }] = timeline.items;
  assert.deepEqual([contentType, headers], ["application/json", { kind: "photo" }]);

  await read(page([stored(1, "{}", "alice")]));
  assert.deepEqual(timeline.items.map((item) => item.key), [key]);
  cluster.socket.accept(1);
  await sending;
  assert.deepEqual(timeline.items.map((item) => [item.key, item.id]), [[key, "alice~bob/1"]]);
});

test("a pending reaction with a stray joiner counts towards the key without it", async (t) => {
  const { timeline, read, next } = await open(t);
  await read(page([{ ...stored(1, "hello", "alice"), reactions: [{ key: "👍", count: 1, mine: false }] }]));
  const reacting = timeline.react("alice~bob/1", "👍\u200D");
  assert.deepEqual(timeline.items[0].reactions, [{ key: "👍", count: 2, mine: true }]);
  (await next(false)).resolve(done());
  await reacting;
});

test("changes show at once, and an interrupted edit is repeated before the next", async (t) => {
  const { timeline, read, next, calls, texts } = await open(t);
  await read(page([stored(1, "original", "alice")]));
  const results = [timeline.edit("alice~bob/1", "first"), timeline.edit("alice~bob/1", "second"), timeline.react("alice~bob/1", "👍")];
  assert.deepEqual([texts(), timeline.items[0].reactions], [["second"], [{ key: "👍", count: 1, mine: true }]]);

  await eventually(() => calls.length === 2);
  calls.splice(calls.findIndex(({ method }) => method === "PUT"), 1)[0].resolve(done());
  const requests = [];
  for (const respond of ["fail", "resolve", "resolve"]) {
    const call = await next(false);
    assert.deepEqual(calls.filter(({ method }) => method !== "GET"), []);
    requests.push(`${call.method} ${new TextDecoder().decode(call.body)}`);
    call[respond](done());
  }

  assert.deepEqual(await Promise.all(results), [true, true, true]);
  assert.deepEqual(requests, ["PATCH first", "PATCH first", "PATCH second"]);
  assert.deepEqual([texts(), timeline.items[0].changing], [["second"], false]);
});

test("a saved timeline keeps its changes", async (t) => {
  const { timeline, read } = await open(t);
  await read(page([stored(1, "typo", "alice"), stored(2, "secret", "alice")]));
  void timeline.edit("alice~bob/1", "fixed");
  void timeline.retract("alice~bob/2");

  const { texts, next } = await open(t, { saved: timeline.save() });
  assert.deepEqual(texts(), ["fixed", ""]);
  (await next(false)).resolve(done());
  assert.equal((await next(false)).method, "DELETE");
});

test("a refused change is undone, and leaves its error until it is discarded", async (t) => {
  const { timeline, read, next, texts } = await open(t);
  await read(page([stored(1, "original", "alice")]));
  const editing = timeline.edit("alice~bob/1", "late");
  (await next(false)).resolve(problem("NOT_EDITABLE"));

  assert.deepEqual([await editing, texts(), timeline.items[0].error.code], [false, ["original"], "NOT_EDITABLE"]);
  timeline.discard(timeline.items[0].key);
  assert.equal(timeline.items[0].error, undefined);
  await assert.rejects(timeline.edit("alice~carol/1", "elsewhere"), { code: "BAD_ID" });
});

test("the application's function gets one message at a time, and the same key for a repeat", async (t) => {
  const posts = [];
  const results = [
    () => Promise.reject(new TypeError("fetch failed")),
    () => new Response("", { status: 503 }),
    () => Response.json({ id: "alice~bob/1" }),
    () => new Response("No phone numbers", { status: 422 }),
    () => Promise.reject(new Error("Too rude")),
    () => ({ id: "alice~bob/2" }),
  ];
  const { cluster, timeline } = await open(t, { send: async (message) => (posts.push(message), results.shift()()) });

  const sent = await Promise.all(["a", "b", "c", "d"].map((text) => timeline.send(text)));

  assert.deepEqual(posts.map(({ text }) => text), ["a", "a", "a", "b", "c", "d"]);
  assert.equal(new Set(posts.map(({ idempotencyKey }) => idempotencyKey)).size, 4);
  assert.deepEqual(sent.map((each) => each?.sequence), [1, undefined, undefined, 2]);
  assert.deepEqual(timeline.items.map(({ error }) => error?.message), [undefined, undefined, "No phone numbers", "Too rude"]);
  assert.deepEqual(cluster.socket.sends, []);
});

test("a post that never ends is aborted and repeated", async (t) => {
  const signals = [];
  const edit = ({ signal }) => (signals.push(signal) === 1 ? new Promise(() => {}) : Promise.resolve());
  const { timeline } = await open(t, { edit, client: { requestTimeoutMs: 50 } });

  assert.equal(await timeline.edit("alice~bob/1", "text"), true);
  assert.deepEqual(signals.map(({ aborted }) => aborted), [true, false]);
});

test("a timeline that release 0.4.0 saved loads, and repeats its send", async (t) => {
  const saved = `{"label":"1 alice bob","revision":"r1","window":{"messages":[{"id":"alice~bob/1","sender":"bob","text":"hello",
    "content_type":"text/plain","sent_at":"1970-01-01T00:00:00.001Z"}],"verified":1,"trimmedUpTo":0,"hasOlder":false,"hasNewer":false},
    "pending":[{"key":"k","body":"dW5zZW50","options":{"contentType":"","idempotencyKey":"k"},"at":${Date.now()},"after":1}]}`;
  const { cluster, texts } = await open(t, { saved });

  await eventually(() => cluster.socket.sends.length === 1);
  assert.deepEqual([texts(), cluster.socket.sent("requests")[0].requests[0].send.idempotency_key], [["hello", "unsent"], "k"]);
});

test("a closed client posts nothing more to the application, whose cookie may be the next user's", async (t) => {
  const posts = [];
  const post = ({ text }) => new Promise((respond) => posts.push({ text, respond }));
  const { client, timeline } = await open(t, { send: post, edit: post });
  const results = [timeline.send("1"), timeline.send("2"), timeline.edit("alice~bob/9", "3"), timeline.edit("alice~bob/9", "4")];

  void client.close();
  for (const { respond } of posts) respond({ id: "alice~bob/1" });
  await sleep(10);

  assert.deepEqual(posts.map(({ text }) => text), ["1", "3"]);
  assert.deepEqual((await Promise.all(results)).map(Boolean), [true, false, true, false]);
  const { pending, changes } = JSON.parse(timeline.save());
  assert.deepEqual([...pending, ...changes].map(({ body }) => atob(body)), ["2", "4"]);
});

test("a timeline adopts each unfinished write of another one once, and can discard it by its key", async (t) => {
  const refuse = async () => new Response("No.", { status: 422 });
  const first = await open(t, { send: refuse, edit: refuse });
  await first.timeline.send("hello");
  await first.timeline.edit("alice~bob/7", "not in the list");
  const writes = JSON.parse(JSON.stringify(first.timeline.unfinished));
  const { timeline, texts } = await open(t);

  timeline.adopt(writes);
  timeline.adopt(writes);
  assert.deepEqual(texts(), ["hello"]);
  assert.deepEqual(timeline.unfinished.map(({ error }) => error), ["FAILED", "FAILED"]);
  for (const { key } of writes) timeline.discard(key);
  assert.deepEqual(timeline.unfinished, []);
});
