// The seed fixes the choices of actions, but not their timing. TIMELINE_SEEDS selects other seeds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Device, REQUEST_TIMEOUT_MS } from "./device.js";
import { Intentions } from "./intentions.js";
import { picker } from "./random.js";
import { group, history, KEPT, passes, session, shown, urls, user } from "./support.js";

const ROUNDS = 4;
const STEPS = 70;

/** A message can be trimmed, retracted or erased before a change reaches it. */
function tolerate(error) {
  if (!["UNKNOWN_MESSAGE", "NOT_EDITABLE", "UNKNOWN_NAME", "UNKNOWN_CONVERSATION"].includes(error.code)) throw error;
}

async function assertCurrent({ user }, timeline) {
  const all = await history(user.http, timeline.name);
  const items = shown(timeline);
  const start = timeline.hasOlder ? all.findIndex(([id]) => id === items[0][0]) : 0;
  assert.deepEqual(items, all.slice(start, timeline.hasNewer ? start + items.length : undefined));
}

/** Compares the loaded conversations that `selected` accepts with the routers' list. */
async function assertListed({ user, list }, selected) {
  const { conversations } = await user.http.conversations();
  const times = list.items.map(({ activeAt }) => activeAt.getTime());
  const isLoaded = ({ active_at: at }) => !list.hasMore || Date.parse(at) >= times.at(-1);
  const expected = conversations.filter(isLoaded).filter(selected);
  assert.deepEqual(times, times.toSorted((a, b) => b - a));
  assert.deepEqual(
    list.items.filter(selected).map(({ name, activeAt, unread, lastMessage: last, muted }) => [name, activeAt.getTime(), unread, last?.id, last?.text, muted]).sort(),
    expected.map(({ name, active_at: at, unread, last_message: last, muted }) => [name, Date.parse(at), unread, last?.id, last ? (last.text ?? "") : undefined, muted]).sort(),
  );
}

for (const seed of (process.env.TIMELINE_SEEDS ?? "1 2").split(" ").map(Number)) {
  test(`three devices keep their order, and end with the routers' history and lists, seed ${seed}`, async (t) => {
    const [pick, jitter] = [picker(seed), picker(-seed)];
    const [ann, ben, guest] = await Promise.all(["ann", "ben", "guest"].map(user));
    const [kept, brief] = [await group(KEPT, ann, ben, guest), await group({}, ann, ben, guest)];
    const visitor = await session(t, guest);
    const delay = () => jitter([0, 0, 10, 80]);
    const limited = () => jitter([true, ...Array(11).fill(false)]);
    const devices = [
      new Device(t, ann, [kept, brief, ben.name, guest.name], { url: urls[0], delay, limited }),
      new Device(t, ann, [kept, brief, ben.name], { url: urls[1], delay, limited, maxMessages: 8 }),
      new Device(t, ben, [kept, brief, ann.name], { url: urls[2], delay, limited, relays: true }),
    ];
    await Promise.all(devices.map((device) => device.resume()));
    // Only the intentions for the group that keeps its messages are checked.
    const intentions = new Map(devices.map((device, index) => [device, { kept: new Intentions(index), others: new Intentions(index) }]));

    const act = async (text) => {
      const device = pick(devices);
      const { http } = device.user;
      const timeline = device.timelines.get(pick([kept, kept, ...device.names.slice(0, 3)]));
      const intend = intentions.get(device)[timeline.name === kept ? "kept" : "others"];
      const messages = timeline.items.filter(({ pending }) => !pending).slice(-6);
      const [any, own] = [pick(messages), pick(messages.filter((message) => intend.owns(message)))];
      const [key, visited] = [pick(["👍", "a/b"]), pick([kept, brief, ann.name])];
      const running = (action) => () => device.client && action();
      const send = running(() => intend.send(timeline, pick([text, `${text} `, "ok", "ok"])));
      const edit = running(() => own && intend.edit(timeline, own.id, text));
      const react = running(() => any && intend.react(timeline, any.id, key, true));
      const resume = () => device.resume();
      await pick([
        ...[send, send, send, send, send, edit, edit, edit, react, react, resume, resume, resume],
        running(() => any && intend.react(timeline, any.id, key, false)),
        running(() => own && intend.retract(timeline, own.id)),
        () => visitor.state === "connected" && visitor.send(visited, text),
        () => http.request("POST", `/v1/conversations/${kept}/read`),
        () => (key === "👍" ? http.mute(kept) : http.unmute(kept)),
        () => timeline.markRead(),
        () => void timeline.loadOlder(),
        () => void timeline.loadNewer(),
        () => void device.list.loadMore(),
        () => device.disconnect(),
        running(() => device.stop()),
      ])();
    };

    /** The first messages time out while the later ones still wait. */
    const writeThroughLongOutage = async (device) => {
      await device.resume();
      device.disconnect();
      for (let count = 0; count < 5; count++) {
        intentions.get(device).kept.send(device.timelines.get(kept), "offline");
        await sleep(0.3 * REQUEST_TIMEOUT_MS);
      }
      if (pick([false, false, true])) await device.stop();
    };

    const erasure = `${pick([1, 2])}.${pick([10, 30, 60])}`;
    for (let round = 0; round < ROUNDS; round++) {
      for (let step = 0; step < STEPS; step++) {
        if (`${round}.${step}` === erasure) await visitor.close().then(() => guest.http.eraseSelf(guest.name));
        await act(`${round}.${step}`).catch(tolerate);
        await sleep(pick([0, 0, 40]));
      }
      await writeThroughLongOutage(devices[round % devices.length]);
      await Promise.all(devices.map((device) => device.resume()));
      await passes(() => assert.ok(devices.every(({ timelines }) => timelines.get(kept).items.every((item) => !item.pending && !item.changing))));
      for (const device of devices) {
        for (const timeline of device.timelines.values()) {
          await passes(async () => {
            // Trimming sends no signal. Without it, a timeline must become current by itself.
            if (timeline.name !== kept) await timeline.refresh();
            await assertCurrent(device, timeline).catch((error) => (tolerate(error), assert.deepEqual(timeline.items, [])));
          });
        }
        assert.deepEqual(device.faults, []);
        await passes(() => assertListed(device, ({ name }) => name === kept));
        await passes(() => device.list.refresh().then(() => assertListed(device, () => true)));
        intentions.get(device).kept.assertStored((await device.user.http.history(kept, { limit: 1_000 })).messages);
      }
    }

    const stored = (await history(ann.http, kept)).filter(([, sender]) => sender !== guest.name);
    const sent = [...intentions.values()].reduce((sum, each) => sum + each.kept.sent, 0);
    assert.equal(stored.length, sent, "every send is stored once");
    await devices[2].client.send(kept, "last");
    await passes(() => assert.ok(devices.slice(0, 2).every(({ list }) => list.items[0].name === kept && list.items[0].unread > 0)));
    await devices[1].timelines.get(kept).loadNewest();
    await passes(() => assert.equal(devices[1].timelines.get(kept).items.at(-1).text, "last"));
    devices[1].timelines.get(kept).markRead();
    await passes(() => assert.equal(devices[0].list.items[0].unread, 0, "a read mark clears the other device's count"));
    for (const device of devices) {
      const timeline = device.timelines.get(brief);
      await passes(async () => {
        await timeline.refresh();
        assert.ok(timeline.trimmedUpTo > 0);
        await assertCurrent(device, timeline);
      });
    }
  });
}
