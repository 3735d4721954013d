// Mentions every member while nobody has the app open, and times the pushes beside the direct messages of other members.
import { setTimeout as sleep } from "node:timers/promises";
import { quantile } from "../chat/statistics.js";
import { mapConcurrently } from "./concurrently.js";
import { LARGE_CHANNEL } from "./members.js";

/** @import { PushService } from "./servers/push-service.js" */
/** @import { Community, Load } from "./types.js" */

const MENTIONS_PER_MESSAGE = 50;
const PROBE_INTERVAL_MS = 20;
/** Each of these members stays below its limit of sends. */
const PROBERS = 50;
const SINGLE_MENTIONS = 5;
const WAIT_MAX_MS = 300_000;
export const BURST_MEMBERS_MIN = 2 * PROBERS;

/**
 * @param {Community} community
 * @param {Load} load
 * @param {PushService} service
 */
export async function pushBurst({ url, tokens }, { warmup, duration }, service) {
  /** @type {(member: number, method: string, path: string, body?: string) => Promise<string>} */
  const call = async (member, method, path, body) => {
    const response = await fetch(url + path, { method, body, headers: { Authorization: `Bearer ${tokens[member]}`, "Content-Type": "text/plain" } });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path} failed: ${text}`);
    return text;
  };
  const names = await mapConcurrently([...tokens.keys()], 20, async (member) => JSON.parse(await call(member, "GET", "/v1/me")).name);
  /** @type {(sender: number, members: number[]) => Promise<string>} */
  const mention = (sender, members) => call(sender, "POST", `/v1/conversations/${LARGE_CHANNEL}/messages?mentions=${members.map((each) => names[each])}`, "Hello");
  const note = (/** @type {number} */ member) => call(member, "POST", `/v1/conversations/${names[(member + 1) % PROBERS]}/messages`, "Hello");

  const away = [...tokens.keys()].slice(PROBERS);
  /** @type {(members: number[], startMs: number) => boolean} */
  const haveArrived = (members, startMs) => members.every((each) => service.arrivals.has(each)) || performance.now() - startMs > WAIT_MAX_MS;

  await probe(note, after(warmup));
  const before = await probe(note, after(duration));

  const singles = away.splice(0, SINGLE_MENTIONS);
  const singleMs = [];
  for (const member of singles) {
    const startMs = performance.now();
    await mention(0, [member]);
    while (!haveArrived([member], startMs)) await sleep(PROBE_INTERVAL_MS);
    singleMs.push(Math.round((service.arrivals.get(member) ?? NaN) - startMs));
  }

  const startMs = performance.now();
  const messages = Array.from({ length: Math.ceil(away.length / MENTIONS_PER_MESSAGE) }, (_, number) => number);
  await mapConcurrently(messages, 10, (number) =>
    mention(number % PROBERS, away.slice(number * MENTIONS_PER_MESSAGE, (number + 1) * MENTIONS_PER_MESSAGE)),
  );
  const during = await probe(note, () => haveArrived(away, startMs));
  const arrivals = away.flatMap((member) => service.arrivals.get(member) ?? []);
  return {
    one_mention_ms: singleMs,
    burst: { due: away.length, pushed: arrivals.length, s: Math.round((arrivals.reduce((one, other) => Math.max(one, other)) - startMs) / 100) / 10 },
    send_ms: { before, during },
  };
}

/** @param {number} seconds */
function after(seconds) {
  const endMs = performance.now() + seconds * 1000;
  return () => performance.now() >= endMs;
}

/**
 * Sends at a fixed rate, and returns the times until the acknowledgements.
 * @param {(member: number) => Promise<unknown>} send
 * @param {() => boolean} isDone
 */
async function probe(send, isDone) {
  const timed = async (/** @type {number} */ member) => {
    const startMs = performance.now();
    await send(member);
    return Math.round(performance.now() - startMs);
  };
  const sends = [];
  do {
    const sending = timed(sends.length % PROBERS);
    // Promise.all reports a failure.
    sending.catch(() => {});
    sends.push(sending);
    await sleep(PROBE_INTERVAL_MS);
  } while (!isDone());
  const times = await Promise.all(sends);
  return { p50: quantile(times, 0.5), p99: quantile(times, 0.99) };
}
