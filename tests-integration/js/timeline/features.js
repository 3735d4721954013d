import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { group, history, KEPT, passes, session, shown, unique, user } from "./support.js";

for (const length of [50, 3_000]) {
  test(`catching up 50 new and 10 changed messages after ${length} takes at most three requests`, async (t) => {
    const [ann, ben] = [await user("ann"), await user("ben")];
    const name = await group(KEPT, ann, ben);
    const [phone, laptop, other] = [await session(t, ann), await session(t, ann), await session(t, ben)];
    const write = (count) => Promise.all(Array.from({ length: count }, (_, index) => (index % 2 ? phone : other).send(name, `text ${index}`)));
    await write(length);
    const before = laptop.timeline(name);
    await before.refresh();
    const [saved, items] = [before.save(), before.items];
    await laptop.close();
    await write(50);
    for (const [index, { id, sender }] of items.slice(0, 10).entries()) {
      await (sender === ann.name ? ann : ben).http[["edit", "react", "retract"][index % 3]](id, "new");
    }
    await passes(async () => assert.ok((await history(ann.http, name)).every((message) => !message.at(-1)?.SENT)));

    let requests = 0;
    const client = await session(t, ann, { fetch: (...request) => (requests++, fetch(...request)) });
    requests = 0;
    const timeline = client.timeline(name, { saved });
    await passes(async () => assert.deepEqual(shown(timeline), (await history(ann.http, name)).slice(-items.length - 50)));
    await sleep(500);

    t.diagnostic(`${requests} requests`);
    assert.ok(requests <= 3, `${requests} requests`);
  });
}

test("a read mark without a number clears the count of another tab at once", async (t) => {
  const [ann, ben] = [await user("ann"), await user("ben")];
  const name = await group(KEPT, ann, ben);
  const list = (await session(t, ann)).conversationList({ refreshMs: 3_600_000 });
  const other = await session(t, ben);
  await other.track((await other.send(name, "hello")).id).delivered(ann.name);
  await passes(() => assert.equal(list.items[0]?.unread, 1));
  await sleep(300);

  await ann.http.request("POST", `/v1/conversations/${name}/read`);

  await passes(() => assert.equal(list.items[0].unread, 0));
});

test("quick messages keep their order at an issuer's rate limit", async (t) => {
  const client = await session(t, { token: process.env.LIMITED_JWT });
  const ben = await user("ben");
  await Promise.allSettled(Array.from({ length: 610 }, () => client.send(client.name, "uses the allowance")));
  const timeline = client.timeline(ben.name);
  let waited = false;
  timeline.subscribe((items) => (waited ||= items.some(({ waitingUntil }) => waitingUntil)));
  const texts = Array.from({ length: 15 }, (_, index) => String(index + 1));

  const sent = await Promise.all(texts.map((text) => timeline.send(text)));

  assert.deepEqual([sent.map((each) => each?.sequence).map(String), waited], [texts, true]);
});

test("edits, mutes and group changes are signalled", async (t) => {
  const [ann, ben] = [await user("ann"), await user("ben")];
  const name = await group({ ...KEPT, title: "Plans" }, ann, ben);
  const client = await session(t, ann);
  const signals = new Set();
  const record = (kind) => (signal) => signal.conversation === name && signals.add(kind);
  await new Promise((onSync) => client.watch({ onSync, onChanged: record("message"), onGroupChanged: record("group"), onMuteChanged: record("mute") }));

  const { id } = await client.send(name, "draft");
  await ann.http.edit(id, Uint8Array.of(255));
  const until = new Date(Date.now() + 60_000);
  await ann.http.mute(name, { until });
  assert.equal((await ann.http.updateGroup(name, { retentionMs: "default" })).retention_ms, 2_000);
  await passes(() => assert.equal(signals.size, 3));

  const { body_base64, states } = await ann.http.message(id, { states: true });
  assert.deepEqual([body_base64, states], ["/w==", { SENT: 1 }]);
  const [listed] = (await ann.http.conversations()).conversations;
  assert.deepEqual([listed.display_name, new Date(listed.muted_until)], ["Plans", until]);
  await ann.http.unmute(name);
  assert.equal((await ann.http.conversations()).conversations[0].muted, false);

  const direct = await client.send(ben.name, "direct");
  assert.equal((await ben.http.message(direct.id)).text, "direct");
  const received = await new Promise((handler) => void session(t, ben, { handler }));
  assert.ok(received.editedAt >= received.sentAt);
});

test("profiles, queues and webhooks take their settings", async (t) => {
  const client = await session(t, await user("ann"));
  const { http } = client;
  await http.setProfile({ ...(await http.profile()), display_name: "Ann" });
  assert.equal((await http.profile()).listed, true);
  await http.setProfile({ ...(await http.profile()), listed: false });
  assert.equal((await http.profile()).listed, false);

  const queue = client.queue(unique("jobs"));
  await queue.create(KEPT);
  assert.equal((await queue.info()).retention_ms, KEPT.retentionMs);

  // The peer gets no message, so nothing is posted.
  await http.webhook.set("https://hooks.invalid/push", { mode: "notify", until: "read", afterMs: 1_000 });
  assert.equal((await http.webhook.status()).until, "read");
});
