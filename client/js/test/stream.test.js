import assert from "node:assert/strict";
import { test } from "node:test";
import { PeerLinkError } from "../src/errors.js";
import { Stream, streamState } from "../src/stream.js";
import { sleep } from "../src/time.js";
import { eventually, FakeCluster } from "./support/fake.js";

const refusal = (code, rest) => Response.json({ code, ...rest }, { status: 400, headers: { "Content-Type": "application/problem+json" } });

/** Starts a stream whose first chunk is accepted. Its edits get the responses in turn, and then succeed. */
async function start(t, chunks, { responses = [], ...options } = {}) {
  const cluster = new FakeCluster();
  const edits = [];
  const fetch = async (url, { method, body, headers }) => {
    if (method === "GET") return Response.json({ name: "alice" });
    const version = Number(url.searchParams.get("version"));
    edits.push({ text: new TextDecoder().decode(body), state: url.searchParams.has("abort_stream") ? "abort_stream" : headers.get("Content-Type").split("stream=")[1], version, at: performance.now() });
    return responses.shift()?.(version) ?? Response.json({ version });
  };
  const client = await cluster.connect(t, { fetch });
  const result = client.stream("bob", chunks, options).catch((error) => error);
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.socket.accept(1);
  return { cluster, edits, result, written: () => edits.map(({ text, state }) => `${state} ${text}`) };
}

async function* slowly(chunks, pauseMs) {
  for (const chunk of chunks) {
    yield chunk;
    await sleep(pauseMs);
  }
}

test("a stream sends its first chunk, paces its edits and ends as done", async (t) => {
  const { cluster, edits, result } = await start(t, slowly("abcdefghij", 60));

  assert.equal((await result).id, "alice~bob/1");
  const [{ send }] = cluster.socket.sent("requests")[0].requests;
  assert.deepEqual([cluster.socket.sends, send.content_type], [["1:a"], "text/plain; charset=utf-8; stream=open"]);
  assert.deepEqual([edits[0].state, edits.at(-1).state, edits.at(-1).text], ["open", "done", "abcdefghij"]);
  edits.slice(1).forEach(({ at, version }, index) => assert.ok(at - edits[index].at > 200 && version > edits[index].version));
});

test("a stream waits at a rate limit and through an outage, and ends with its whole text", async (t) => {
  const responses = [() => refusal("RATE_LIMITED", { retryable: true, retry_after_ms: 600 }), () => refusal("OUTCOME_UNKNOWN")];
  const { edits, result, written } = await start(t, ["one ", "two"], { responses });

  await result;
  assert.deepEqual(written(), ["done one two", "done one two", "done one two"]);
  assert.ok(edits[1].at - edits[0].at > 550);
});

test("a character can span two chunks", async (t) => {
  const euro = new TextEncoder().encode("€");
  const { cluster, result, written } = await start(t, ["a\ud83d", "\udc4d", euro.subarray(0, 1), euro.subarray(1)]);

  await result;
  assert.deepEqual([cluster.socket.sends, written()], [["1:a"], ["done a👍€"]]);
});

test("a text that outgrows the body limit ends as aborted, and stops its producer", async (t) => {
  let stopped = false;
  function* endless() {
    try {
      for (;;) yield "x".repeat(400);
    } finally {
      stopped = true;
    }
  }
  const { result, written } = await start(t, endless());

  assert.deepEqual([(await result).code, written(), stopped], ["BODY_TOO_LARGE", [`aborted ${"x".repeat(800)}`], true]);
});

test("a signal aborts a stream whose producer hangs", async (t) => {
  async function* hanging() {
    yield "so far";
    await new Promise(() => {});
  }
  const stop = new AbortController();
  const { result, written } = await start(t, hanging(), { signal: stop.signal });

  stop.abort(new Error("the user stopped it"));

  assert.deepEqual([(await result).message, written()], ["the user stopped it", ["aborted so far"]]);
});

test("a refused edit ends the stream with the text that the routers have", async (t) => {
  const { result, written } = await start(t, ["one ", "two"], { responses: [() => refusal("READ_ONLY")] });

  assert.deepEqual([(await result).code, written()], ["READ_ONLY", ["done one two", "abort_stream "]]);
});

/** One stored message, which takes edits by their version as the routers do. */
class Message {
  stored = "";
  version = 0;
  edits = 0;

  stream(chunks, options = {}, host = {}) {
    const edit = async (id, text, { contentType, version }) => {
      if (version <= this.version) return { version: this.version, ignored: true };
      Object.assign(this, { stored: `${streamState(contentType)} ${text}`, contentType, version, edits: this.edits + 1 });
      return { version };
    };
    const defaults = { send: async () => ({ id: "alice~bob/1" }), http: { edit }, bodyBytesMax: () => undefined, failure: () => undefined };
    return new Stream({ ...defaults, ...host }, options).run(chunks).catch((error) => error);
  }
}

/** Returns chunks that pause between two lists, and the function that ends the pause. */
function paused(before, after) {
  const { promise: woken, resolve: wake } = Promise.withResolvers();
  async function* chunks() {
    yield* before;
    await woken;
    yield* after;
  }
  return [chunks(), wake];
}

for (const [when, before] of [["after an edit", ["", "four words"]], ["before its first chunk", []]]) {
  test(`an attempt that froze ${when} leaves the text of its successor`, async () => {
    const message = new Message();
    const [chunks, wake] = paused(before, ["", "more"]);
    const frozen = message.stream(chunks);
    await eventually(() => message.edits === Math.min(1, before.length));
    await sleep(5);
    await message.stream(["", "forty words"]);

    wake();

    assert.deepEqual([(await frozen).code, message.stored], ["STREAM_SUPERSEDED", "done forty words"]);
  });
}

test("a repeat overtakes an attempt whose clock is ahead", async () => {
  const message = new Message();
  message.version = (Date.now() + 3_600_000) * 1_000;

  await message.stream(["", "text"]);

  assert.equal(message.stored, "done text");
});

test("of two attempts that start at once, one stops the other", async (t) => {
  const now = Date.now();
  const clock = t.mock.method(Date, "now", () => now);
  const message = new Message();
  const [chunks, wake] = paused(["", "first"], []);
  const first = message.stream(chunks);
  const [laterChunks, wakeSecond] = paused([""], ["second"]);
  void message.stream(laterChunks);
  clock.mock.restore();

  // Both edits have the same version, and the one that arrives later takes over.
  await eventually(() => message.stored === "open first");
  wakeSecond();
  await eventually(() => message.stored === "done second");
  wake();

  assert.deepEqual([(await first).code, message.stored], ["STREAM_SUPERSEDED", "done second"]);
});

test("a writer that thinks repeats its text until its client closes", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let now = 0;
  t.mock.method(performance, "now", () => now);
  const pass = async (ms) => {
    for (const end = now + ms; now < end; now += 10) {
      t.mock.timers.tick(10);
      await new Promise(setImmediate);
    }
  };
  const message = new Message();
  const client = {};
  void message.stream(paused(["so far"], [])[0], {}, { keepAliveMs: 10, failure: () => client.failure });

  await pass(1_000);
  assert.deepEqual([message.edits >= 2, message.stored], [true, "open so far"]);
  client.failure = new PeerLinkError("CLIENT_CLOSED", "closed");
  await pass(300);
  const { edits } = message;
  await pass(1_000);

  assert.equal(message.edits, edits);
});

test("a stream that is aborted while its first chunk is refused sends nothing more", { timeout: 5_000 }, async () => {
  const stop = new AbortController();
  let sends = 0;
  const send = async () => {
    if (sends++ > 0) return { id: "alice~bob/1" };
    stop.abort("stopped");
    throw new PeerLinkError("INBOX_FULL", "full", { retryable: true, retryAfterMs: 1 });
  };

  assert.deepEqual([await new Message().stream(["text"], { signal: stop.signal }, { send }), sends], ["stopped", 1]);
});

test("the parameter stream can be quoted, and does not count inside another value", async () => {
  const types = ['a/b; stream="open"', 'a/b;STREAM="D\\one"; x=1', 'a/b; x="; stream=open; "', 'a/b; x="\\"; stream=open; "', "a/b; stream=opened"];
  assert.deepEqual(types.map(streamState), ["open", "done", undefined, undefined, undefined]);

  const message = new Message();
  await message.stream(["text"], { contentType: 'a/b; x="1; stream=2"; stream="3;4"' });
  assert.equal(message.contentType, 'a/b; x="1; stream=2"; stream=done');
});
