// A browser opens at most six HTTP/1.1 connections to a router.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newToken, open, program } from "./support.js";

/** Leaves eight requests and eight idle workers waiting, spread over two clients of one page. */
async function occupy(page, token) {
  await page.evaluate(async (token) => {
    const { connect } = await import("/console/peerlink/index.js");
    globalThis.clients = [await connect({ url: location.origin, token }), await connect({ url: location.origin, token })];
    for (const client of globalThis.clients) {
      for (let count = 0; count < 4; count++) {
        client.request("silent", "anyone?", { timeoutMs: 120_000 }).catch(() => {});
        client.queue("idle").work(() => {});
      }
      await client.send("silent", "the requests are sent");
    }
  }, token);
}

test("waiting requests and workers of several clients and tabs leave room for other calls", async (t) => {
  const token = await newToken("busy");
  await newToken("silent");
  const [busy, echo] = [await program(t, "busy", token), await program(t, "echo")];
  echo.subscribe((message) => message.reply(message.text));
  await Promise.all([busy.queue("idle").create(), busy.queue("upper").create()]);
  const first = await open(t);
  const second = await first.context().newPage();
  await second.goto(first.url());
  await occupy(first, token);
  await occupy(second, token);

  const results = await second.evaluate(async () => {
    const [client] = globalThis.clients;
    client.queue("upper").work((job) => job.reply(job.text.toUpperCase()));
    // A waiting call holds its connection for 20 s.
    const limit = { timeoutMs: 15_000 };
    const calls = [client.http.request("GET", "/v1/me", limit), client.request("echo", "ping", limit), client.request("upper", "job", limit)];
    return (await Promise.all(calls)).map(({ name, text }) => name ?? text);
  });

  assert.deepEqual(results, ["busy", "ping", "JOB"]);
});
