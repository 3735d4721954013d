// Runs the steps of SdkScenariosIT. It reads one JSON step per line, and prints "ID RESULT" for each.
// Usage: node test/scenario-driver.js URL
import { once } from "node:events";
import { createInterface } from "node:readline";
import { connect } from "../src/index.js";
import { until } from "../src/time.js";

const peers = new Map();

async function handle(peer, message) {
  const { text, attempt, orderKey, signal } = message;
  peer.calls.push(`${orderKey ? `${orderKey}:` : ""}${text}#${attempt}`);
  if (text === "throw" || (text === "flaky" && attempt === 1)) throw new Error("boom");
  if (text === "reply") await message.reply("answer");
  if (text === "reject") message.reject("corrupt");
  if (text === "later" && attempt === 1) message.retryAfter(10);
  if (text === "stop") void peer.worker.close();
  if (text === "linger" && attempt === 1) await linger(peer);
  if (text === "hang") {
    await once(signal, "abort");
    peer.calls.push("aborted");
    throw signal.reason;
  }
}

async function watched(peer, { text, sequence }) {
  peer.calls.push(`${text}#${sequence}`);
  if (text === "linger") await linger(peer);
}

async function linger(peer) {
  await new Promise((resolve) => (peer.finish = resolve));
  peer.calls.push("finished");
}

async function run({ token, verb, target, text, ...step }) {
  if (!peers.has(token)) peers.set(token, { calls: [] });
  const peer = peers.get(token);
  const onError = (error) => (peer.error = error);
  const client = await (peer.client ??= connect({ url: process.argv[2], token, requestTimeoutMs: step.patience, onError }));
  const handler = (message) => handle(peer, message);
  const options = { ttlMs: step.ttl, idempotencyKey: step.once, orderKey: step.key };
  const verbs = {
    connect: () => {},
    close: () => client.close(),
    send: async () => (await client.send(target, text, options)).id,
    schedule: async () => void (await client.schedule(target, text, { ...options, delayMs: step.delay })),
    request: async () => (await client.request(target, text, { ...options, timeoutMs: step.timeout })).text,
    track: async () => void (await client.track(target).delivered(text, { timeoutMs: step.timeout })),
    state: async () => (await client.http.status(target)).recipients[0].state,
    job: () => client.http.status(target).then(({ job }) => [job.state, ...job.history.map((each) => each.result)].join(" ")),
    "ensure-group": () => client.http.ensureGroup(target),
    "ensure-queue": () => client.queue(target).ensure({ maxAttempts: step.attempts, leaseMs: step.lease, backoffMs: 1 }),
    listen: () => client.subscribe(handler, { maxAttempts: step.attempts }),
    work: () => {
      peer.worker = client.queue(target).work(handler, { concurrency: step.concurrency, timeLimitMs: step.limit, instance: step.instance });
    },
    watch: () => {
      const onEnd = (error) => (peer.watchError = error);
      client.watchChannel(target, (message) => watched(peer, message), { after: step.after, onEnd }).catch(onEnd);
    },
    finish: () => peer.finish(),
    abandon: () => peer.worker.close({ timeoutMs: 0 }),
    stopped: async () => {
      await until(() => peer.watchError ?? peer.worker?.stopped, Infinity);
      if (peer.watchError ?? peer.error) throw peer.watchError ?? peer.error;
    },
    calls: () => peer.calls.join(" "),
  };
  return (await verbs[verb]()) ?? "ok";
}

for await (const line of createInterface({ input: process.stdin })) {
  const step = JSON.parse(line);
  run(step)
    .catch((error) => `!${error.category ?? error.name}`)
    .then((result) => console.log(`${step.id} ${result}`));
}
process.exit();
