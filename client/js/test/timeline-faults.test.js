import assert from "node:assert/strict";
import { afterEach, test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually } from "./support/fake.js";
import { open, page, problem, stored } from "./support/lists.js";

const done = () => new Response(null, { status: 204 });
// A stuck post ends with its test, because its timeout would keep the process alive.
const stuck = [];
const hang = () => new Promise((_, reject) => stuck.push(reject));
afterEach(() => stuck.splice(0).forEach((reject) => reject(new Error("the test has ended"))));
const shown = ({ items }) => items.map(({ text, pending }) => text + (pending ? " (pending)" : ""));

/** Answers the timeline's question about an idempotency key, if it asks one. */
async function answerLookup({ calls }, response) {
  await sleep(20);
  const index = calls.findIndex(({ url }) => url.searchParams.has("idempotency_key"));
  if (index >= 0) calls.splice(index, 1)[0].resolve(response);
  await sleep(20);
}

test("a text that the application rewrites appears once before its response", async (t) => {
  const session = await open(t, { send: hang });
  const { timeline, read } = session;
  await read(page([]));
  void timeline.send("on my way ");
  const [{ key }] = timeline.items;

  await read(page([stored(1, "on my way", "alice")]));
  assert.equal(timeline.items.length, 1);
  await answerLookup(session, page([stored(1, "on my way", "alice")]));

  assert.deepEqual([shown(timeline), timeline.items[0].key], [["on my way"], key]);
});

test("another device's equal text does not replace a pending one", async (t) => {
  const session = await open(t, { send: hang });
  await session.read(page([]));
  void session.timeline.send("ok");

  await session.read(page([stored(1, "ok", "alice")]));
  await answerLookup(session, page([]));

  assert.deepEqual(shown(session.timeline), ["ok", "ok (pending)"]);
});

test("if the routers are too old to look a key up, own messages stay hidden until the outcome", async (t) => {
  let respond;
  const session = await open(t, { send: () => new Promise((resolve) => (respond = resolve)) });
  await session.read(page([]));
  const sending = session.timeline.send("ok");

  await session.read(page([stored(1, "ok", "alice"), stored(2, "ok", "alice")]));
  await answerLookup(session, problem("BAD_REQUEST"));
  assert.deepEqual(shown(session.timeline), ["ok (pending)"]);
  respond({ id: "alice~bob/2" });
  await sending;

  assert.deepEqual(shown(session.timeline), ["ok", "ok"]);
});

test("a retraction and a reaction wait for no stuck post", async (t) => {
  const { timeline, read, calls } = await open(t, { send: hang, edit: hang });
  await read(page([stored(1, "secret", "alice"), stored(2, "hello")]));
  void timeline.send("stuck");
  void timeline.edit("alice~bob/1", "stuck");

  const results = [timeline.retract("alice~bob/1"), timeline.react("alice~bob/2", "👍")];

  await eventually(() => calls.length === 2, 1_000);
  calls.splice(0).forEach(({ resolve }) => resolve(done()));
  assert.deepEqual(await Promise.all(results), [true, true]);
  assert.deepEqual(JSON.parse(timeline.save()).changes, []);
});

for (const [name, wait] of [["seconds", () => "30"], ["a date", () => new Date(Date.now() + 31_000).toUTCString()]]) {
  test(`the application's Retry-After in ${name} holds, also through a refresh`, async (t) => {
    let posts = 0;
    const send = async () => (posts++, new Response("", { status: 429, headers: { "Retry-After": wait() } }));
    const { timeline, read } = await open(t, { send });
    void timeline.send("1");
    void timeline.send("2");
    await sleep(20);

    await read(page([]));
    await sleep(300);

    assert.equal(posts, 1);
    assert.deepEqual(timeline.items.map(({ waitingUntil, error }) => [waitingUntil - Date.now() > 25_000, error]), [[true, undefined], [true, undefined]]);
  });
}

test("sends show their wait at the routers' rate limit", async (t) => {
  const { cluster, timeline } = await open(t);
  for (const text of ["1", "2"]) void timeline.send(text);
  await eventually(() => cluster.socket.sends.length === 1);

  cluster.socket.push({ outcomes: { runs: [{ first_sequence: "1", count: 1, refused: { code: "RATE_LIMITED", retryable: true, retry_after_ms: "30000" } }] } });
  await eventually(() => timeline.items.every(({ waitingUntil }) => waitingUntil - Date.now() > 25_000));

  assert.deepEqual(cluster.socket.sends, ["1:1"]);
});

test("a read waits as long as a proxy says", async (t) => {
  const { read, calls, timeline } = await open(t);
  const limited = () => new Response("", { status: 429, headers: { "Retry-After": "30" } });

  await read(limited, limited);
  await sleep(600);

  assert.deepEqual([calls, timeline.error.retryAfterMs], [[], 30_000]);
});

test("a limited save drops the oldest history first, and reports an unsent message that cannot fit", async (t) => {
  const { cluster, timeline, read } = await open(t, { send: hang });
  await read(page([1, 2, 3, 4].map((sequence) => stored(sequence, String(sequence).repeat(1_000)))));
  void timeline.send("x".repeat(5_000));
  void timeline.send("unsent");

  const saved = timeline.save({ maxLength: 3_000 });
  const restored = await open(t, { saved, send: hang });

  assert.ok(saved.length <= 3_000);
  assert.deepEqual([restored.texts().map((text) => text.slice(0, 6)), restored.timeline.hasOlder], [["333333", "444444", "unsent"], true]);
  assert.deepEqual(cluster.errors.map(({ code }) => code), ["BODY_TOO_LARGE"]);
});

test("a saved change expires, and waits for a retry", async (t) => {
  const { timeline, read } = await open(t);
  await read(page([stored(1, "original", "alice")]));
  void timeline.edit("alice~bob/1", "outdated");
  const tomorrow = Date.now() + 24 * 3_600_000;
  t.mock.method(Date, "now", () => tomorrow);

  const later = await open(t, { saved: timeline.save() });
  await sleep(20);

  assert.deepEqual([later.texts(), later.timeline.items[0].error?.code, later.calls], [["original"], "OUTCOME_UNKNOWN", []]);
  void later.timeline.retry("alice~bob/1");
  assert.equal((await later.next(false)).method, "PATCH");
});

test("edits have rising versions above the stored one", async (t) => {
  const { timeline, read, next } = await open(t);
  const ahead = Date.now() + 1e9;
  await read(page([{ ...stored(1, "original", "alice"), version: ahead }]));
  const results = [timeline.edit("alice~bob/1", "first"), timeline.edit("alice~bob/1", "second")];

  const versions = [];
  for (const response of [done(), done()]) {
    const { url, resolve } = await next(false);
    versions.push(url.searchParams.get("version"));
    assert.ok(versions[0]);
    resolve(response);
  }

  assert.deepEqual([versions, await Promise.all(results)], [[String(ahead + 1), String(ahead + 2)], [true, true]]);
});

test("a stream shows no edit, and is interrupted while it is silent", async (t) => {
  const { timeline, read } = await open(t, { streamSilenceMs: 200 });
  const streamed = (sequence, state, at) => ({ ...stored(sequence, "text"), content_type: `text/plain; stream=${state}`, edited_at: new Date(at).toJSON() });
  const states = () => timeline.items.map(({ stream }) => stream).join();
  let notified;
  timeline.subscribe(() => (notified = states()));

  await read(page([streamed(1, "done", 5), streamed(2, "open", 5), streamed(3, "open", Date.now() + 60_000)]));
  assert.deepEqual([states(), timeline.items.filter(({ editedAt }) => editedAt)], ["done,interrupted,open", []]);
  await eventually(() => notified === "done,interrupted,interrupted", 2_000);

  await read(page([], "r2"), page([streamed(2, "open", 6)], "r2"));
  assert.equal(states(), "done,open,interrupted");
});
