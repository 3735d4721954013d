// Schedules, cancellation, retraction, erasure and queue management against three real routers.
// Usage: node test/withdrawing.js LEADER_PID LEADER_URL FOLLOWER_URL...
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "./support/fake.js";
import { peer, urls } from "./support/routers.js";

const HOUR_MS = 3_600_000;

function noticesOf(client, handler = () => {}) {
  const notices = [];
  client.onNotice((notice) => notices.push(notice));
  client.subscribe(handler);
  return notices;
}

test("a schedule is listed, cancelled, sent or failed", async (t) => {
  const [alice, bob] = [await peer(t, urls[1]), await peer(t, urls[0])];
  const [notices, seen] = [noticesOf(alice), []];
  bob.subscribe((message) => seen.push(message));
  const at = new Date(Date.now() + HOUR_MS);

  const late = await alice.schedule(bob.name, "late", { at, idempotencyKey: "1" });
  assert.deepEqual(await alice.schedule(bob.name, "late", { at, idempotencyKey: "1" }), { ...late, dueAt: at });
  await alice.schedule(alice.name, "note", { at });
  assert.deepEqual((await alice.http.schedules({ to: bob.name })).scheduled.map(({ text }) => text), ["late"]);
  const first = await alice.http.schedules({ limit: 1 });
  const second = await alice.http.schedules({ after: first.cursor });
  assert.deepEqual([...first.scheduled, ...second.scheduled].map(({ text }) => text).sort(), ["late", "note"]);
  assert.equal((await alice.http.cancelSchedule(late)).state, "CANCELLED");
  assert.equal((await alice.schedule(bob.name, "late", { at, idempotencyKey: "1" })).state, "CANCELLED");
  await assert.rejects(bob.http.scheduleStatus(late), { code: "UNKNOWN_SCHEDULE" });
  await assert.rejects(alice.schedule(bob.name, "x", { delayMs: 366 * 24 * HOUR_MS }), { code: "BAD_SCHEDULE" });

  const soon = await alice.schedule(bob.name, "soon", { delayMs: 200, headers: { kind: "reminder" } });
  await eventually(() => seen.length === 1 && notices.length === 1);
  const [{ id, text, headers, sentAt }] = seen;
  assert.deepEqual([text, headers, sentAt >= soon.dueAt], ["soon", { kind: "reminder" }, true]);
  assert.deepEqual([notices[0].type, notices[0].schedule, notices[0].id], ["schedule_sent", soon.schedule, id]);
  await assert.rejects(alice.http.cancelSchedule(soon), { code: "ALREADY_SENT", outcome: { id, state: "SENT" } });

  const group = `${bob.name}-group`;
  await bob.http.createGroup(group);
  await alice.http.joinGroup(group);
  await alice.schedule(group, "too late", { delayMs: 3_000 });
  await alice.http.leaveGroup(group);
  await eventually(() => notices.length === 2);
  assert.deepEqual([notices[1].type, notices[1].error.code], ["schedule_failed", "NOT_A_MEMBER"]);
  assert.equal((await alice.http.scheduleStatus(notices[1])).state, "FAILED");
  assert.deepEqual((await alice.http.schedules({ state: "failed" })).scheduled.map(({ code }) => code), ["NOT_A_MEMBER"]);
});

test("a cancelled message does not reach the handler, and a retraction is announced", async (t) => {
  const [alice, bob] = [await peer(t, urls[1]), await peer(t, urls[0])];
  const [seen, receipts] = [[], []];
  const { promise: gate, resolve: release } = Promise.withResolvers();
  const notices = noticesOf(bob, ({ text }) => seen.push(text) && gate);
  alice.onReceipt(({ state }) => receipts.push(state));
  alice.subscribeToReceipts();
  const [slow, wrong] = [await alice.send(bob.name, "slow"), await alice.send(bob.name, "wrong")];
  await eventually(() => seen.length === 1);

  assert.equal((await alice.cancel(wrong.id)).recipients[0].state, "CANCELLED");
  await assert.rejects(alice.track(wrong.id).delivered(), { code: "CANCELLED" });
  // This receipt reaches bob's client after the end of the cancelled message.
  const marker = await bob.send(alice.name, "marker");
  await bob.cancel(marker.id);
  await assert.rejects(bob.track(marker.id).delivered(), { code: "CANCELLED" });
  release();
  await alice.track(slow.id).delivered();
  await assert.rejects(bob.retract(slow.id), { code: "NOT_PERMITTED" });
  const retracted = await alice.retract(slow.id);
  await eventually(() => notices.length === 1 && receipts.length === 2);

  assert.deepEqual([seen, receipts], [["slow"], ["CANCELLED", "DELIVERED"]]);
  assert.deepEqual([retracted.retracted, retracted.recipients[0].state], [true, "DELIVERED"]);
  assert.deepEqual([notices[0].type, notices[0].sender, notices[0].firstSequence], ["retracted", alice.name, slow.sequence]);
  assert.equal((await alice.http.status(wrong.id)).recipients[0].state, "CANCELLED");
  assert.equal((await bob.http.history(alice.name)).messages[0].retracted, true);
});

test("a queue is paused, listed and purged, and a running job is cancelled", async (t) => {
  const errors = [];
  const owner = await peer(t, urls[1]);
  const worker = await peer(t, urls[2], { onError: (error) => errors.push(error) });
  const queue = owner.queue(`${owner.name}-jobs`);
  await queue.create({ paused: true });
  await worker.queue(queue.name).join();
  // The lease is too long for an extension to report the cancellation in time.
  const updated = await queue.update({ leaseMs: HOUR_MS });
  assert.deepEqual([updated.lease_ms, updated.paused], [HOUR_MS, true]);
  const started = [];
  worker.queue(queue.name).work(async ({ text, signal }) => {
    started.push(text);
    await eventually(() => signal.aborted);
    if (text === "stops") signal.throwIfAborted();
  });

  const request = assert.rejects(owner.request(queue.name, "asked"), { code: "CANCELLED" });
  const purged = await owner.send(queue.name, "purged");
  assert.deepEqual((await queue.jobs()).jobs.map(({ text }) => text), ["asked", "purged"]);
  assert.equal((await queue.purge()).count, 2);
  await request;
  assert.equal((await owner.http.status(purged.id)).job.state, "CANCELLED");

  await queue.resume();
  const stops = await owner.send(queue.name, "stops");
  await eventually(() => started.length === 1);
  assert.deepEqual((await queue.jobs({ state: "leased" })).jobs.map(({ id }) => id), [stops.id]);
  assert.equal((await owner.cancel(stops.id)).id, stops.id);
  await assert.rejects(owner.track(stops.id).delivered(), { code: "CANCELLED" });
  const finishes = await owner.send(queue.name, "finishes");
  await eventually(() => started.length === 2);
  await owner.cancel(finishes.id);

  assert.equal(await owner.track(finishes.id).delivered(), worker.name);
  assert.deepEqual([started, errors, (await queue.pause()).paused], [["stops", "finishes"], [], true]);
});

test("a peer erases itself", async (t) => {
  const [alice, bob] = [await peer(t, urls[1]), await peer(t, urls[0])];
  const notices = noticesOf(bob);
  await alice.send(bob.name, "one");
  await alice.track((await alice.send(bob.name, "two")).id).delivered();
  await alice.close();

  await assert.rejects(alice.http.eraseSelf(bob.name), { code: "BAD_REQUEST" });
  assert.equal((await alice.http.eraseSelf(alice.name)).state, "HIDDEN");

  await assert.rejects(alice.http.me(), { code: "BAD_TOKEN" });
  await eventually(() => notices.length === 1);
  assert.deepEqual([notices[0].sender, notices[0].firstSequence, notices[0].lastSequence], [alice.name, 1, 2]);
});
