import assert from "node:assert/strict";
import { test } from "node:test";
import { sleep } from "../src/time.js";
import { eventually, FakeCluster } from "./support/fake.js";

const refusal = (code, rest) => Response.json({ code, ...rest }, { status: 400, headers: { "Content-Type": "application/problem+json" } });

/** Starts a stream whose first chunk is accepted. Its edits get the responses in turn, and then succeed. */
async function start(t, chunks, { responses = [], ...options } = {}) {
  const cluster = new FakeCluster();
  cluster.attached.supported_format = 17;
  const edits = [];
  const fetch = async (url, { method, body, headers }) => {
    if (method === "GET") return Response.json({ name: "alice" });
    const version = Number(url.searchParams.get("version"));
    edits.push({ text: new TextDecoder().decode(body), state: headers.get("Content-Type").split("stream=")[1], version, at: performance.now() });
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
  const { result, written } = await start(t, ["one ", "two"], { responses: [() => refusal("BODY_TOO_LARGE")] });

  assert.deepEqual([(await result).code, written()], ["BODY_TOO_LARGE", ["done one two", "aborted one "]]);
});

test("an ignored edit is repeated above the stored version", async (t) => {
  const { edits, result } = await start(t, ["text"], { responses: [(version) => Response.json({ version: version + 1e6, ignored: true })] });

  await result;
  assert.deepEqual(edits.map(({ state, version }) => [state, version - edits[0].version]), [["done", 0], ["done", 1e6 + 1]]);
});
