import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../src/index.js";
import { sleep } from "../src/time.js";

function withBrokenFirstRouter() {
  const ports = [];
  const fetch = async ({ port }) => {
    ports.push(port);
    if (port === "1") throw new TypeError("fetch failed");
    return Response.json({ name: "alice" });
  };
  return { ports, api: new HttpApi({ url: ["http://localhost:1", "http://localhost:2"], fetch }) };
}

test("repeats a read at the next router", async () => {
  const { api, ports } = withBrokenFirstRouter();

  assert.equal((await api.me()).name, "alice");
  assert.deepEqual(ports, ["1", "2"]);
});

test("does not repeat a change that may have taken effect", async () => {
  const { api, ports } = withBrokenFirstRouter();

  await assert.rejects(api.createGroup("ops"), { code: "OUTCOME_UNKNOWN" });
  assert.deepEqual(ports, ["1"]);
});

test("a response may take longer than the timeout while it moves", async () => {
  const fetch = async (url, { signal }) => {
    const parts = [...new TextEncoder().encode('{"name":"älice"}')];
    const pull = async (stream) => {
      await sleep(20);
      signal.throwIfAborted();
      if (parts.length > 0) stream.enqueue(Uint8Array.of(parts.shift()));
      else stream.close();
    };
    return new Response(new ReadableStream({ pull }));
  };

  assert.equal((await new HttpApi({ url: "http://localhost:1", fetch, requestTimeoutMs: 200 }).me()).name, "älice");
});
