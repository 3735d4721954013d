import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:net";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { agent } from "./agent.js";

test("standard output holds only protocol, and the process exits when its input closes", { timeout: 45_000 }, async (t) => {
  const server = spawn(process.env.PEERLINK, ["mcp", "--id", "raw", "--debug"], { stdio: ["pipe", "pipe", "ignore"] });
  t.after(() => server.kill("SIGKILL"));
  const exit = once(server, "close");
  const write = (message) => server.stdin.write(JSON.stringify({ jsonrpc: "2.0", ...message }) + "\n");
  write({ id: 1, method: "initialize", params: { protocolVersion: "2025-11-25", capabilities: {}, clientInfo: { name: "raw", version: "1" } } });
  write({ method: "notifications/initialized" });
  server.stdin.write("not JSON\n");
  const send = (id, text) => `{"jsonrpc":"2.0","id":${id},"method":"tools/call","params":{"name":"send","arguments":{"to":"raw","text":"${text}"}}}\n`;
  server.stdin.write(Buffer.from(send(4, "K\u00f6ln"), "latin1"));
  server.stdin.write(send(5, "\\ud83d"));
  write({ id: 2, method: "tools/call", params: { name: "receive", arguments: { wait_seconds: 50 } } });
  write({ id: 3, method: "tools/call", params: { name: "whoami" } });

  const responses = new Map();
  for await (const line of createInterface({ input: server.stdout })) {
    const response = JSON.parse(line);
    responses.set(response.id, response);
    if (response.id === 3) server.stdin.end();
  }

  assert.deepEqual(await exit, [0, null]);
  assert.equal(responses.get(1).result.protocolVersion, "2025-11-25");
  assert.equal(responses.get(undefined).error.code, -32700);
  assert.equal(responses.get(3).result.structuredContent.name, "raw");
  assert.equal(responses.has(2), false);
  assert.match(responses.get(undefined).error.message, /not valid UTF-8/);
  assert.equal(responses.get(5).result.structuredContent.code, "BAD_ARGUMENT");
});

test("without a router, the server lists the documented tools and reports the outage", async (t) => {
  const deadRouter = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  t.after(() => deadRouter.close());
  await once(deadRouter, "listening");
  const offline = await agent(t, "offline", "--servers", `127.0.0.1:${deadRouter.address().port}`, "--timeout", "1s");

  const page = await readFile(new URL("../../../docs/agents.md", import.meta.url), "utf8");
  const { tools } = await offline.client.listTools();
  assert.ok(tools.length > 0);
  assert.deepEqual(tools.map((tool) => tool.name).filter((name) => !page.includes(`\`${name}\``)), []);
  await offline.fails("UNAVAILABLE", "receive", { wait_seconds: 0 });
  await offline.fails("UNAVAILABLE", "send", { to: "bob", text: "x" });
});
