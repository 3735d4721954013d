import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually } from "./support/fake.js";
import { open, page, stored } from "./support/lists.js";

const LIMITED = { code: "RATE_LIMITED", retryable: true, retry_after_ms: "1" };
const numbers = (count) => Array.from({ length: count }, (_, index) => String(index + 1));
const textsOf = ({ requests }) => requests.map(({ send }) => atob(send.bodies[0]));

/**
 * Plays a router until the sends have ended. `judge` gets the texts of a frame, and returns a refusal or nothing for each.
 * Returns the stored texts, and the number of requests in each round trip.
 */
async function serve({ socket }, sending, judge = () => []) {
  const [history, rounds] = [[], []];
  let ended = false;
  void Promise.all(sending).then(() => (ended = true));
  for (let answered = 0; ; ) {
    await eventually(() => ended || socket.sent("requests").length > answered);
    if (ended) return { history, rounds };
    const frames = socket.sent("requests").slice(answered);
    answered += frames.length;
    rounds.push(frames.flatMap(textsOf).length);
    for (const frame of frames) {
      const refusals = judge(textsOf(frame));
      const outcome = (text, refused) => (refused ? { refused } : { sent: { conversation: "alice~bob", first_message_sequence: String(history.push(text)), sent_at_ms: "1" } });
      const runs = textsOf(frame).map((text, index) => ({ first_sequence: String(Number(frame.first_sequence) + index), count: 1, ...outcome(text, refusals[index]) }));
      socket.push({ outcomes: { runs } });
    }
  }
}

/** A router applies a frame at one instant. Its limit admits this many sends of each frame, in turn. */
function limit(...allowances) {
  let frames = 0;
  return (texts) => {
    const allowance = allowances[frames++ % allowances.length];
    return texts.map((_, index) => (index < allowance ? undefined : LIMITED));
  };
}

test("100 sends take two round trips", async (t) => {
  const { cluster, timeline, texts } = await open(t);

  const { history, rounds } = await serve(cluster, numbers(100).map((text) => timeline.send(text)));

  assert.deepEqual([rounds, history, texts()], [[1, 99], numbers(100), numbers(100)]);
});

test("closing the client waits for the sends in line", async (t) => {
  const { cluster, client, timeline } = await open(t);
  const sending = numbers(5).map((text) => timeline.send(text));
  void client.close();

  assert.deepEqual((await serve(cluster, sending)).history, numbers(5));
});

for (const [name, { client, size = 0, window = 100 }] of Object.entries({
  "": {},
  " and a small window": { window: 7 },
  " and a small outbox": { client: { maxOutboxRequests: 3 } },
  " and few bytes in the outbox": { client: { maxOutboxBytes: 1_000 } },
  " with more bytes than fit into a frame": { size: 60_000 },
})) {
  test(`messages keep their order at a rate limit${name}`, async (t) => {
    const { cluster, timeline } = await open(t, { client });
    Object.assign(cluster.attached, { unsettled_requests_max: window, body_bytes_max: 1 << 20 });
    await cluster.breakStream();
    const texts = numbers(20).map((text) => text.padEnd(size));

    const { history } = await serve(cluster, texts.map((text) => timeline.send(text)), limit(1, 3, 0, 100, 2));

    assert.deepEqual(history.map((text) => text.trim()), numbers(20));
  });
}

test("a resend does not split a batch between frames", async (t) => {
  const { cluster, client, timeline } = await open(t);
  cluster.attached.body_bytes_max = 1 << 20;
  await cluster.breakStream();
  for (const text of numbers(4)) void timeline.send(text.padEnd(10_000));
  await eventually(() => cluster.socket.sends.length === 1);
  client.send("bob", "large".padEnd(245_000)).catch(() => {});
  cluster.socket.accept(1);
  await eventually(() => cluster.socket.sends.length === 5, 2_000);

  cluster.attached.last_sequence = "1";
  await cluster.breakStream();

  assert.deepEqual(cluster.socket.sent("requests").map((frame) => textsOf(frame).map((text) => text.trim())), [["large"], ["2", "3", "4"]]);
});

test("a rate limit does not make the timeline repeat its whole line each time", async (t) => {
  const { cluster, timeline } = await open(t);

  const { rounds } = await serve(cluster, numbers(20).map((text) => timeline.send(text)), limit(1, 0));

  assert.deepEqual(rounds.filter((count) => count > 2), [19]);
});

test("a send that is refused for good fails alone", async (t) => {
  const { cluster, timeline } = await open(t);
  const refuseThird = (texts) => texts.map((text) => (text === "3" ? { code: "BAD_HEADERS" } : undefined));

  const { history } = await serve(cluster, numbers(5).map((text) => timeline.send(text)), refuseThird);

  assert.deepEqual([history, timeline.items.filter(({ error }) => error).map(({ text }) => text)], [["1", "2", "4", "5"], ["3"]]);
});

test("an interrupted batch is repeated in order, with its keys", async (t) => {
  const { cluster, timeline } = await open(t);
  const keys = () => cluster.socket.sent("requests").flatMap(({ requests }) => requests.map(({ send }) => send.idempotency_key));
  const sending = numbers(4).map((text) => timeline.send(text));
  await eventually(() => keys().length === 1);
  cluster.socket.accept(1);
  await eventually(() => keys().length === 4, 2_000);
  const interrupted = keys().slice(1);

  cluster.refusals.push({ code: "UNKNOWN_INCARNATION" });
  await cluster.breakStream();
  await Promise.all(sending);
  const { history } = await serve(cluster, [timeline.send("5")]);

  assert.deepEqual([history, keys().slice(0, 3)], [["2", "3", "4", "5"], interrupted]);
});

test("a message behind a refused one appears once before its outcome", async (t) => {
  const { cluster, timeline, read, next, texts } = await open(t);
  await read(page([]));
  for (const text of numbers(3)) void timeline.send(text);
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.socket.accept(1);
  await eventually(() => cluster.socket.sends.length === 3, 2_000);

  (await next()).resolve(page([stored(1, "1", "alice"), stored(2, "3", "alice")]));
  (await next()).resolve(page([]));
  (await next()).resolve(page([stored(2, "3", "alice")]));
  await sleep(10);

  assert.deepEqual(texts(), ["1", "3", "2"]);
});
