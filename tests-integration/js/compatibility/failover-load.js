// Sends numbered messages between two routers with a release's JavaScript client until standard input has a byte. Exits with 0 if
// neither client was disconnected, and every message was handled once and in order.
// Usage: failover-load.js CLIENT_DIRECTORY SENDER_URL RECEIVER_URL
import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [directory, senderUrl, receiverUrl] = process.argv.slice(2);
const { connect, HttpApi } = await import(pathToFileURL(join(directory, "src/index.js")).href);
const WAIT_MS = 30_000;

const states = [];
async function open(name, url) {
  const { token } = await new HttpApi({ url }).register(name);
  return connect({ url, token, connectTimeoutMs: WAIT_MS, onState: (state) => void states.push({ name, state }) });
}
const sender = await open("js-sender", senderUrl);
const receiver = await open("js-receiver", receiverUrl);
const handled = [];
receiver.subscribe((message) => void handled.push(Number(message.text)));

let sent = 0;
const send = () => sender.send("js-receiver", String(sent++));
await send();
assert.notDeepEqual(states.splice(0), []);
console.log("started");

let stopping = false;
process.stdin.once("data", () => (stopping = true));
while (!stopping) await Promise.all([send(), pause(20)]);
await send();
const deadline = Date.now() + WAIT_MS;
while (handled.length < sent && Date.now() < deadline) await pause(50);

assert.deepEqual(states, []);
assert.deepEqual(handled, [...Array(sent).keys()]);
process.exit(0);
