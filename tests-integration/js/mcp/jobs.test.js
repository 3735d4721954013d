import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { agent, eventually, peerlink } from "./agent.js";

test("jobs", async (t) => {
  const [owner, worker] = await Promise.all([agent(t, "owner", "--job-time", "1s"), agent(t, "worker")]);
  const take = async (taker, queue = "reviews") => (await taker.call("take_job", { queue, wait_seconds: 50 })).job;
  const progress = async (id) => (await owner.call("status", { id })).job;
  await owner.call("create_queue", { name: "reviews" });
  await worker.fails("NOT_A_MEMBER", "take_job", { queue: "reviews" });
  await worker.call("join_group", { name: "reviews" });

  await t.test("a finished or cancelled wait leases nothing afterwards", async () => {
    assert.equal((await worker.call("take_job", { queue: "reviews", wait_seconds: 0 })).found, false);
    await assert.rejects(worker.call("take_job", { queue: "reviews" }, { timeout: 300 }), /timed out/);
    await sleep(2000);
    const { id } = await owner.call("send", { to: "reviews", text: "idle" });
    await sleep(500);
    assert.deepEqual(await progress(id), { state: "READY", attempts: [] });
    await worker.call("finish_job", { id: (await take(worker)).id });
    assert.equal((await progress(id)).state, "CONFIRMED");
  });

  await t.test("a request to a queue gets the worker's result", async () => {
    const answer = owner.call("request", { to: "reviews", text: "review 42", wait_seconds: 50 });
    const job = await take(worker);
    assert.deepEqual([job.from, job.untrusted_text, job.attempt], ["owner", "review 42", 1]);
    assert.deepEqual(await take(worker), { ...job, repeated: true });
    await worker.call("finish_job", { id: job.id, text: "approved" });
    assert.equal((await answer).reply.untrusted_text, "approved");
    await worker.fails("JOB_NOT_HELD", "finish_job", { id: job.id });
  });

  await t.test("a job is retried and then rejected", async () => {
    const { id } = await owner.call("send", { to: "reviews", text: "review 43" });
    await worker.call("finish_job", { id: (await take(worker)).id, outcome: "retry", text: "tests still run" });
    assert.equal((await take(worker)).attempt, 2);
    await worker.call("finish_job", { id, outcome: "reject", text: "no such change" });
    const { state, attempts } = await progress(id);
    assert.deepEqual([state, ...attempts.map((attempt) => attempt.untrusted_reason)], ["DEAD", "tests still run", "no such change"]);
    assert.equal((await owner.call("groups")).queues[0].dead, 1);
  });

  await t.test("a dead letter blocks its order key", async () => {
    await worker.call("create_queue", { name: "ordered", on_dead: "block" });
    const send = (text) => worker.call("send", { to: "ordered", text, order_key: "Customer 7" });
    const [first, second] = [await send("one"), await send("two")];
    assert.equal((await take(worker, "ordered")).untrusted_order_key, "Customer 7");
    await worker.call("finish_job", { id: first.id, outcome: "reject" });
    assert.equal((await worker.call("status", { id: second.id })).job.blocked_by, first.id);
  });

  await t.test("the lease is extended while the agent works", async () => {
    await peerlink("--id", "worker", "queue", "create", "short", "--lease", "4s");
    await worker.call("send", { to: "short", text: "slow" });
    const { id } = await take(worker, "short");
    await sleep(6000);
    assert.equal((await worker.call("finish_job", { id })).outcome, "done");
  });

  await t.test("a job is released after --job-time, and when the agent exits", async () => {
    const { id } = await owner.call("send", { to: "reviews", text: "review 44" });
    await take(owner);
    assert.equal((await take(worker)).attempt, 2);
    await owner.fails("JOB_NOT_HELD", "finish_job", { id });
    await worker.client.close();
    await eventually(async () => (await progress(id)).attempts[1].result, "RELEASED");
    assert.match((await progress(id)).attempts[0].untrusted_reason, /did not finish the job within 1 s/);
  });

  await t.test("SIGTERM returns a job without using up an attempt", async () => {
    const stopped = await agent(t, "stopped");
    await stopped.call("create_queue", { name: "once", max_attempts: 1 });
    await owner.call("join_group", { name: "once" });
    const { id } = await owner.call("send", { to: "once", text: "review 45" });
    await take(stopped, "once");
    await stopped.kill("SIGTERM");
    assert.deepEqual(await progress(id), { state: "READY", attempts: [] });
  });
});
