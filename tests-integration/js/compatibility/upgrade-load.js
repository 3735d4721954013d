// Sends numbered messages and jobs with a release's JavaScript client until standard input has a byte. Exits with 0 if every message
// was handled once and in order, and every job was done.
// Usage: upgrade-load.js CLIENT_DIRECTORY URL...
import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [directory, ...url] = process.argv.slice(2);
const { connect, HttpApi } = await import(pathToFileURL(join(directory, "src/index.js")).href);
const SETTLE_MS = 90_000;

const api = new HttpApi({ url });
const open = async (name) => connect({ url, token: (await api.register(name)).token, connectTimeoutMs: SETTLE_MS });
const sender = await open("js-sender");
const receiver = await open("js-receiver");
await sender.queue("js-jobs").create({ maxAttempts: 100, leaseMs: 10_000 });
await receiver.queue("js-jobs").join();

const handled = [];
const done = new Set();
receiver.subscribe((message) => void handled.push(Number(message.text)));
// A job takes two commits and a send takes one, so a serial worker would fall behind on a slow machine.
receiver.queue("js-jobs").work((job) => void done.add(job.text), { concurrency: 8 });
sender.subscribeToReceipts();
console.log("started");

let stopping = false;
process.stdin.once("data", () => (stopping = true));
let sent = 0;
while (!stopping) {
  await Promise.all([sender.send("js-receiver", String(sent)), sender.send("js-jobs", String(sent)), pause(50)]);
  sent++;
}
const deadline = Date.now() + SETTLE_MS;
while ((handled.length < sent || done.size < sent) && Date.now() < deadline) await pause(50);

assert.deepEqual(handled, [...Array(sent).keys()]);
assert.equal(done.size, sent);
console.log(`JavaScript: ${sent} messages handled in order, ${done.size} jobs done`);
process.exit(sent > 0 ? 0 : 1);
