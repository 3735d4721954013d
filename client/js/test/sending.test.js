import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, FakeCluster } from "./support/fake.js";

test("resends unsettled requests with their sequences at the next router", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const sends = ["a", "b", "c"].map((text) => client.send("bob", text));
  await eventually(() => cluster.socket.sends.length === 3);
  cluster.socket.accept(1);
  cluster.attached.last_sequence = "2";

  await cluster.breakStream({ going_away: {} });

  assert.equal(cluster.socket.url, "ws://localhost:2/v1/ws");
  assert.equal(cluster.socket.sent("attach")[0].resume_incarnation, "7");
  assert.deepEqual(cluster.socket.sends, ["2:b", "3:c"]);
  cluster.socket.accept(2, 2);
  assert.deepEqual((await Promise.all(sends)).map((sent) => sent.id), ["alice~bob/1", "alice~bob/2", "alice~bob/3"]);
});

test("an unknown incarnation fails the written requests and renumbers the waiting ones", async (t) => {
  const cluster = new FakeCluster();
  cluster.attached.unsettled_requests_max = 1;
  const client = await cluster.connect(t);
  const written = assert.rejects(client.send("bob", "a"), { code: "OUTCOME_UNKNOWN", retryable: false });
  const waiting = client.send("bob", "b");
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.refusals.push({ code: "UNKNOWN_INCARNATION" });

  await cluster.breakStream();

  await written;
  assert.equal(cluster.socket.sent("attach")[0].resume_incarnation, "0");
  assert.deepEqual(cluster.socket.sends, ["1:b"]);
  cluster.socket.accept(1);
  await waiting;
});

test("a new epoch ends the client without resending", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);
  const written = assert.rejects(client.send("bob", "a"), { code: "OUTCOME_UNKNOWN" });
  await eventually(() => cluster.socket.sends.length === 1);
  cluster.attached.epoch = "200";

  await cluster.breakStream();

  await written;
  assert.deepEqual(cluster.socket.sends, []);
  await assert.rejects(client.send("bob", "b"), { code: "CLUSTER_CHANGED" });
});

test("a timeout tells a written request from a waiting one, and leaves no hole in the sequences", async (t) => {
  const cluster = new FakeCluster();
  cluster.attached.unsettled_requests_max = 1;
  const client = await cluster.connect(t, { requestTimeoutMs: 20 });

  await Promise.all([
    assert.rejects(client.send("bob", "a"), { code: "OUTCOME_UNKNOWN" }),
    assert.rejects(client.send("bob", "b"), { code: "UNAVAILABLE", retryable: true }),
  ]);
  await cluster.breakStream();

  assert.deepEqual(cluster.socket.sends, ["1:a"]);
});

test("bounds the outbox in count and in bytes", async (t) => {
  const cluster = new FakeCluster();
  const client = await cluster.connect(t, { maxOutboxRequests: 2, maxOutboxBytes: 1500 });
  await assert.rejects(client.send("bob", new Uint8Array(1001)), { code: "BODY_TOO_LARGE" });
  const sends = [client.send("bob", new Uint8Array(900))];
  await assert.rejects(client.send("bob", new Uint8Array(900)), { code: "OUTBOX_FULL" });
  sends.push(client.send("bob", "b"));
  await assert.rejects(client.send("bob", "c"), { code: "OUTBOX_FULL" });

  cluster.socket.accept(1, 2);
  await Promise.all(sends);
  const again = client.send("bob", new Uint8Array(900));
  await eventually(() => cluster.socket.sends.length === 3);
  cluster.socket.accept(3);
  await again;
});

test("leaves a frozen router", async (t) => {
  const cluster = new FakeCluster();
  await cluster.connect(t, { pingIntervalMs: 5, silenceTimeoutMs: 15 });
  await eventually(() => cluster.socket.sent("ping").length > 6);
  assert.equal(cluster.sockets.length, 1);

  cluster.frozen = true;

  await eventually(() => cluster.sockets.length > 1);
});

test("asks for a new token when one expires, and gives up if the new ones are rejected too", async (t) => {
  const cluster = new FakeCluster();
  const error = { code: "BAD_TOKEN" };
  let issued = 0;
  const client = await cluster.connect(t, { token: async () => `jwt-${++issued}` });

  await cluster.breakStream({ error });
  assert.deepEqual(cluster.socket.sent("attach"), [{ token: "jwt-2", resume_incarnation: "7" }]);

  cluster.refusals.push(error, error);
  await cluster.breakStream({ error });
  assert.equal(client.state, "closed");
  assert.deepEqual(cluster.errors.map((each) => each.code), ["BAD_TOKEN"]);
});
