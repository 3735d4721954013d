import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { eventually, FakeCluster } from "./support/fake.js";

const FULL = { code: "OVERLOADED", message: "the cluster is full", retryable: true };

describe("a full cluster", { concurrency: true }, () => {
  test("is reported once, and the client attaches when there is room", async (t) => {
    const cluster = new FakeCluster();
    const client = await cluster.connect(t, { reconnectMaxMs: 20 });
    cluster.refusals = Array(100_000).fill(FULL);

    cluster.socket.onclose();
    await eventually(() => cluster.errors.length > 0, 10_000);
    cluster.refusals = [FULL, FULL];

    await eventually(() => client.state === "connected");
    assert.deepEqual(cluster.errors.map(({ code }) => code), ["OVERLOADED"]);
  });

  test("is the cause of a failed connect, although another router redirected last", async (t) => {
    const cluster = new FakeCluster();
    cluster.refusals = [FULL, ...Array(10_000).fill({ code: "NOT_LEADER", retryable: true })];

    await assert.rejects(cluster.connect(t, { connectTimeoutMs: 1_000 }), { code: "OVERLOADED" });
  });

  test("is reported by a worker that cannot wait for jobs", async (t) => {
    const cluster = new FakeCluster();
    const problem = { status: 503, headers: { "Content-Type": "application/problem+json" } };
    const fetch = async () => Response.json(FULL, problem);
    const client = await cluster.connect(t, { fetch });

    const worker = client.queue("jobs").work(() => {});

    await eventually(() => cluster.errors.length > 0, 10_000);
    assert.equal(cluster.errors[0].code, "OVERLOADED");
    assert.equal(worker.stopped, false);
  });
});
