// Memberships, blocks, tokens, edits and ordered queues against real routers.
// Usage: node test/managing.js LEADER_PID LEADER_URL FOLLOWER_URL...
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { HttpApi } from "../src/index.js";
import { peer, urls } from "./support/routers.js";

test("an owner invites, demotes, removes, bans and hands over", async (t) => {
  const [owner, guest] = [await peer(t, urls), await peer(t, urls)];
  const name = `${owner.name}-club`;
  const group = owner.http.manage(name);
  await owner.http.ensureGroup(name, { private: true });

  await group.invite(guest.name);
  assert.equal((await guest.http.invitations()).invitations[0].invited_by, owner.name);
  await group.remove(guest.name);
  await assert.rejects(guest.http.ensureGroup(name), { code: "NOT_INVITED" });
  await group.ban(guest.name);
  await assert.rejects(group.invite(guest.name), { code: "BANNED" });
  await group.unban(guest.name);
  await group.invite(guest.name);
  await guest.http.ensureGroup(name);
  await group.setRole(guest.name, "reader");
  await assert.rejects(guest.send(name, "hello"), { code: "READ_ONLY" });
  await group.handOver(guest.name);
  await assert.rejects(group.delete(), { code: "ROLE_TOO_LOW" });
  await guest.http.manage(name).delete();
  await assert.rejects(owner.http.group(name), { code: "UNKNOWN_NAME" });
});

test("a block refuses messages until it is lifted", async (t) => {
  const [alice, bob] = [await peer(t, urls), await peer(t, urls)];

  await alice.http.blocks.add(bob.name);
  assert.deepEqual((await alice.http.blocks.list()).blocked, [{ peer: bob.name }]);
  await assert.rejects(bob.send(alice.name, "hello"), { code: "UNKNOWN_NAME" });
  await alice.http.blocks.remove(bob.name);
  assert.equal((await bob.send(alice.name, "hello")).recipients, 1);
});

test("a token has its scopes until it is revoked", async (t) => {
  const { tokens } = (await peer(t, urls)).http;

  const { id, token, expires_at: expiresAt } = await tokens.create({ scopes: ["send"], ttlMs: 600_000, label: "ci" });
  const api = new HttpApi({ url: urls, token });
  assert.ok(expiresAt);
  assert.deepEqual((await api.me()).scopes, ["send"]);
  assert.equal((await tokens.list()).tokens.find((each) => each.id === id).label, "ci");
  await assert.rejects(tokens.create({ scope: ["send"] }), { code: "BAD_REQUEST" });
  await tokens.revoke(id, { compromised: true });
  await assert.rejects(api.me(), { code: "BAD_TOKEN" });
});

test("a dead letter blocks its order key until it is purged", async (t) => {
  const client = await peer(t, urls);
  const queue = client.queue(`${client.name}-jobs`);
  await queue.ensure({ onDead: "block" });
  queue.work((job) => (job.text === "bad" ? job.reject("corrupt") : job.reply(job.orderKey)), { instance: "pod 1" });

  const [bad, next] = await Promise.all(["bad", "next"].map((text) => client.send(queue.name, text, { orderKey: "é" })));
  await assert.rejects(client.track(bad.id).delivered(), { code: "FAILED" });

  assert.equal((await client.http.status(bad.id)).job.history[0].instance, "pod 1");
  assert.equal((await queue.info()).blocked, 1);
  assert.deepEqual((await queue.jobs({ state: "blocked" })).jobs.map((job) => [job.id, job.blocked_by]), [[next.id, bad.id]]);
  await queue.purge();
  await assert.rejects(client.track(next.id).delivered(), { code: "CANCELLED" });
  await queue.purgeDeadLetters();
  assert.equal((await client.request(queue.name, "last", { orderKey: "é" })).text, "é");
});

test("a handler that has lost its lease still holds its order key", async (t) => {
  const client = await peer(t, urls, { onError: () => {} });
  const queue = client.queue(`${client.name}-jobs`);
  await queue.ensure({ leaseMs: 3_000, backoffMs: 1, maxAttempts: 100 });
  const request = client.http.request.bind(client.http);
  let first;
  t.mock.method(client.http, "request", (method, path, options) =>
    path.endsWith("/extend") && path === (first ??= path) ? Promise.resolve({}) : request(method, path, options),
  );
  const calls = [];
  const { promise: finished, resolve: finish } = Promise.withResolvers();
  t.after(finish);
  queue.work((job) => (calls.push(job.text) === 1 ? finished.then(() => calls.push("finished")) : undefined), { concurrency: 2 });

  const { id } = await client.send(queue.name, "slow", { orderKey: "k" });
  while ((await client.http.status(id)).job.attempts < 2) await pause(100);
  await client.track((await client.send(queue.name, "other")).id).delivered();
  finish();

  await client.track(id).delivered();
  assert.deepEqual(calls, ["slow", "other", "finished", "slow"]);
});

test("an edit keeps the content type unless the caller gives one", async (t) => {
  const client = await peer(t, urls);
  const edited = async (contentType, content, options) => {
    const { id } = await client.send(client.name, Uint8Array.of(49), { contentType });
    await client.http.edit(id, content, options);
    return (await client.http.message(id)).content_type;
  };

  assert.equal(await edited("application/json", "2"), "application/json");
  assert.equal(await edited("image/png", Uint8Array.of(255)), "image/png");
  assert.equal(await edited("application/json", "2", { contentType: "text/csv" }), "text/csv");
  assert.equal(await edited("text/plain", Uint8Array.of(255)), "application/octet-stream");
});
