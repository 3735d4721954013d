import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../src/index.js";
import { eventually, FakeCluster } from "./support/fake.js";

const behind = (status, headers) => new HttpApi({ url: "http://localhost:1", fetch: async () => new Response("<html>", { status, headers }) });

test("a proxy's response is explained with the setting to change", async () => {
  await assert.rejects(behind(401, { "WWW-Authenticate": 'Basic realm="x"' }).me(), { code: "PROXY_REFUSED", hint: /auth_basic off/ });
  await assert.rejects(behind(413).createGroup("ops"), { code: "PROXY_REFUSED", hint: /client_max_body_size/ });
  await assert.rejects(behind(504).me(), { code: "UNAVAILABLE", message: /504/, hint: /proxy_read_timeout/ });
  await assert.rejects(behind(504).createGroup("ops"), { code: "OUTCOME_UNKNOWN", message: /proxy_read_timeout/ });
});

test("a WebSocket that does not open although HTTP works is explained once, and tried again", async (t) => {
  const cluster = new FakeCluster();
  cluster.upgrades = false;

  const connecting = cluster.connect(t, { reconnectMaxMs: 2 });
  await eventually(() => cluster.sockets.length > 30);
  cluster.upgrades = true;
  await connecting;

  assert.equal(cluster.errors.length, 1);
  assert.match(cluster.errors[0].hint, /Upgrade/);
});

test("an outage is not blamed on a proxy", async (t) => {
  const cluster = new FakeCluster();
  const fetch = async () => (cluster.upgrades ? Response.json({ name: "alice" }) : Promise.reject(new TypeError("fetch failed")));
  await cluster.connect(t, { reconnectMaxMs: 2, fetch });
  cluster.upgrades = false;

  cluster.socket.onclose();

  await eventually(() => cluster.sockets.length > 30);
  assert.deepEqual(cluster.errors, []);
});

test("a router that restarts gets no probe from a client whose WebSocket has worked", async (t) => {
  const cluster = new FakeCluster();
  const fetch = t.mock.fn(async () => Response.json({ name: "alice" }));
  await cluster.connect(t, { reconnectMaxMs: 2, fetch });
  fetch.mock.resetCalls();
  cluster.upgrades = false;

  cluster.socket.onclose();

  await eventually(() => cluster.sockets.length > 30);
  assert.equal(fetch.mock.callCount(), 0);
});
