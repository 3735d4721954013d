import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi, PeerLinkError } from "../src/index.js";
import { eventually, FakeCluster } from "./support/fake.js";

const warningsOf = (t) => {
  const warnings = [];
  t.mock.method(console, "warn", (text) => warnings.push(text));
  return warnings;
};

test("an unknown option is reported once by name, and the call goes ahead", async (t) => {
  const warnings = warningsOf(t);
  const cluster = new FakeCluster();
  const client = await cluster.connect(t);

  const sends = Promise.all(["a", "b"].map((text) => client.send("bob", text, { priority: 1, ttlMs: 5_000, unset: undefined })));
  await eventually(() => cluster.socket.sends.length === 2);
  cluster.socket.accept(1, 2);
  await sends;

  assert.deepEqual([warnings, cluster.errors], [['PeerLink: send ignores the unknown option "priority"'], []]);
});

test("every function reports its unknown options", async (t) => {
  const warnings = warningsOf(t);
  const cluster = new FakeCluster();
  cluster.status.jobs = [];
  const client = await cluster.connect(t, { connect: 1 });
  const queue = client.queue("jobs");
  const calls = {
    HttpApi: (options) => new HttpApi({ url: "http://localhost:1", ...options }),
    PeerLinkError: (options) => new PeerLinkError("CODE", "text", options),
    request: (options) => client.request("bob", "a", options),
    reply: (options) => client.reply({ id: "alice~bob/1", sender: "bob" }, "a", options),
    subscribe: (options) => client.subscribe(() => {}, options),
    watch: (options) => client.watch(options),
    delivered: (options) => client.track("alice~bob/1").delivered("bob", options),
    create: (options) => queue.create(options),
    work: (options) => queue.work(() => {}, options).close(),
    closeWorker: (options) => queue.work(() => {}).close(options),
    register: (options) => client.http.register("bob", options),
    typing: (options) => client.http.typing("bob", options),
    setProfile: (options) => client.http.setProfile({ peer: "alice", listed: true, ...options }),
    http: (options) => client.http.request("GET", "/v1/me", options),
    close: (options) => client.close({ timeoutMs: 0, ...options }),
  };

  await Promise.allSettled(Object.entries(calls).map(([name, call]) => call({ [name]: 1 })));

  assert.deepEqual(warnings.map((text) => text.split('"')[1]).sort(), ["connect", ...Object.keys(calls)].sort());
});
