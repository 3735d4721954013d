// The seed fixes the choices of actions, but not their timing. TIMELINE_SEEDS selects other seeds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Device } from "./device.js";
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

for (const seed of (process.env.TIMELINE_SEEDS ?? "1 2").split(" ").map(Number)) {
  test(`three devices end with the routers' history, seed ${seed}`, async (t) => {
    const [pick, jitter] = [picker(seed), picker(-seed)];
    const [ann, ben, guest] = await Promise.all(["ann", "ben", "guest"].map(user));
    const [kept, brief] = [await group(KEPT, ann, ben, guest), await group({}, ann, ben, guest)];
    const visitor = await session(t, guest);
    const delay = () => jitter([0, 0, 10, 80]);
    const devices = [
      new Device(t, ann, [kept, brief, ben.name, guest.name], { url: urls[0], delay }),
      new Device(t, ann, [kept, brief, ben.name], { url: urls[1], delay, maxMessages: 8 }),
      new Device(t, ben, [kept, brief, ann.name], { url: urls[2], delay }),
    ];
    await Promise.all(devices.map((device) => device.resume()));
    const sent = [];

    const act = async (text) => {
      const device = pick(devices);
      const { http, name: self } = device.user;
      const timeline = device.timelines.get(pick([kept, kept, ...device.names.slice(0, 3)]));
      const messages = timeline.items.filter(({ pending }) => !pending);
      const [any, own] = [pick(messages), pick(messages.filter(({ sender }) => sender === self))];
      const [key, visited] = [pick(["👍", "a/b"]), pick([kept, brief, ann.name])];
      const send = () => {
        if (!device.client) return;
        if (timeline.name === kept) sent.push(text);
        void timeline.send(text);
      };
      const edit = () => own && http.edit(own.id, text);
      const react = () => any && http.react(any.id, key);
      const resume = () => device.resume();
      await pick([
        ...[send, send, send, send, send, edit, edit, react, react, resume, resume, resume],
        () => any && http.unreact(any.id, key),
        () => own && http.retract(own.id),
        () => visitor.state === "connected" && visitor.send(visited, text),
        () => http.request("POST", `/v1/conversations/${kept}/read`),
        () => void timeline.loadOlder(),
        () => void timeline.loadNewer(),
        () => device.disconnect(),
        () => device.client && device.stop(),
      ])();
    };

    const erasure = `${pick([1, 2])}.${pick([10, 30, 60])}`;
    for (let round = 0; round < ROUNDS; round++) {
      for (let step = 0; step < STEPS; step++) {
        if (`${round}.${step}` === erasure) await visitor.close().then(() => guest.http.eraseSelf(guest.name));
        await act(`${round}.${step}`).catch(tolerate);
        await sleep(pick([0, 0, 40]));
      }
      await Promise.all(devices.map((device) => device.resume()));
      for (const device of devices) {
        for (const timeline of device.timelines.values()) {
          await passes(async () => {
            // Trimming sends no signal. Without it, a timeline must become current by itself.
            if (timeline.name !== kept) await timeline.refresh();
            await assertCurrent(device, timeline).catch((error) => (tolerate(error), assert.deepEqual(timeline.items, [])));
          });
        }
      }
    }

    const stored = (await history(ann.http, kept)).filter(([, sender]) => sender !== guest.name);
    assert.equal(stored.length, sent.length, "every send is stored once");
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
