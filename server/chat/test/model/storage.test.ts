// Each `tab()` is a page of the same browser, with the real JavaScript client and a router that never answers.
import assert from "node:assert/strict";
import { beforeEach, test, type TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { IDBObjectStore } from "fake-indexeddb";
import { clear, createStore, keys } from "idb-keyval";
import type { PeerLinkClient, Timeline } from "peerlink";
import { FakeRoom } from "../../../../client/js/test/support/room.js";
import { NO_DRAFT } from "../../src/model/drafts.ts";
import { forgetUser, UserStorage } from "../../src/model/storage.ts";

import "fake-indexeddb/auto";
import "../support/session.ts";

const database = createStore("peerlink", "chat");
const LOBBY = { name: "lobby", thread: "none" } as const;
const written = (text: string) => ({ ...NO_DRAFT, text });
const file = (filename: string, bytes = 3) => ({
  body: new Uint8Array(bytes),
  contentType: "application/octet-stream",
  headers: { filename },
});
const unsent = ({ items }: Timeline) =>
  items.filter((item) => item.pending).map((item) => item.headers.filename ?? item.text);

beforeEach(async () => {
  localStorage.clear();
  await clear(database);
});

async function tab(t: TestContext, functions?: Parameters<typeof UserStorage.open>[1]) {
  const room = FakeRoom.open(t);
  const connected = async (): Promise<PeerLinkClient> => Reflect.get(await room, "client");
  // It would otherwise wait for the unanswered sends.
  t.after(async () => (await connected()).close({ timeoutMs: 1 }));
  (await room).append(1, { sender: "alice" });
  const storage = await UserStorage.open(await connected(), functions);
  t.after(() => storage.close());
  return storage;
}

async function until(condition: () => unknown) {
  const deadline = performance.now() + 15_000;
  while (!(await condition())) {
    assert.ok(performance.now() < deadline, String(condition));
    await sleep(5);
  }
}

/** Waits until only the database has the values. */
async function committed() {
  await sleep(5);
  await keys(database);
  await until(() => !Object.keys(localStorage).some((key) => /\/(draft|file|outbox|unsent)\./.test(key)));
}

/** Makes every write to the database fail, as when the page ends or the disk is full. */
function breakDatabase(t: TestContext) {
  const broken = (["put", "delete"] as const).map((name) =>
    t.mock.method(IDBObjectStore.prototype, name, () => assert.fail("no write")),
  );
  return () => broken.forEach(({ mock }) => mock.restore());
}

test("seven large files that were sent offline survive a reload, in their order", async (t) => {
  const before = await tab(t);
  const { timeline } = before.timelines.open(LOBBY);
  const names = [..."gfedcba"];
  for (const { body, ...options } of names.map((name) => file(name, 250_000))) void timeline.send(body, options);
  before.close();
  await sleep(50);

  assert.deepEqual(unsent((await tab(t)).timelines.open(LOBBY).timeline), names);
});

test("a draft keeps its attachments, in its own room", async (t) => {
  const before = await tab(t);
  before.drafts.set("lobby", written("look"));
  for (const name of ["b", "a", "c"]) before.drafts.attach("lobby", file(name));
  before.drafts.attach("lobby/1", file("in a thread"));
  before.drafts.detach(before.drafts.files("lobby")[2].id);
  await committed();

  const { drafts } = await tab(t);
  assert.equal(drafts.get("lobby").text, "look");
  assert.deepEqual(
    drafts.files("lobby").map(({ attachment }) => attachment),
    [file("b"), file("a")],
  );
  assert.deepEqual(
    ["lobby/1", "lob"].map((key) => drafts.has(key)),
    [true, false],
  );
});

test("what was typed or sent just before a reload survives, although the database missed it", async (t) => {
  const before = await tab(t);
  before.drafts.set("lobby", written("sent"));
  await committed();
  const repair = breakDatabase(t);
  void before.timelines.open(LOBBY).timeline.send("sent");
  before.drafts.set("lobby", NO_DRAFT);
  before.drafts.set("garden", written("last words"));
  before.close();
  await sleep(20);
  repair();

  const { drafts, timelines } = await tab(t);
  assert.deepEqual([drafts.get("lobby").text, drafts.get("garden").text], ["", "last words"]);
  assert.deepEqual(unsent(timelines.open(LOBBY).timeline), ["sent"]);
});

test("a file that the outbox could not save stays in the draft, and the user is told", async (t) => {
  const before = await tab(t);
  const { body, ...options } = file("plan", 250_000);
  before.drafts.attach("lobby", { body, ...options });
  await committed();
  const repair = breakDatabase(t);
  void before.timelines.open(LOBBY).timeline.send(body, options);
  before.drafts.detach(before.drafts.files("lobby")[0].id);
  before.timelines.save();
  await until(() => before.drafts.isUnsaved);
  repair();
  before.drafts.set("garden", written("saved"));
  await committed();

  assert.ok(before.drafts.isUnsaved);
  assert.equal((await tab(t)).drafts.files("lobby").length, 1);
});

test("the attachments of all drafts have a bound", async (t) => {
  const { drafts } = await tab(t);
  drafts.attach("lobby", file("first", 60_000_000));

  assert.throws(() => drafts.attach("garden", file("second", 10_000_000)), /Send or remove some/);
});

test("two tabs show the same draft", async (t) => {
  const [first, second] = [await tab(t), await tab(t)];
  let changes = 0;
  second.drafts.subscribe(() => changes++);

  first.drafts.set("lobby", written("one"));
  await until(() => second.drafts.get("lobby").text === "one" && changes > 0);
  second.drafts.set("lobby", written("one two"));
  await until(() => first.drafts.get("lobby").text === "one two");
  first.drafts.set("lobby", NO_DRAFT);
  await until(() => !second.drafts.has("lobby"));
});

test("a refused message appears in the other tab, and discarding it there ends it in both", async (t) => {
  const refusing = { send: async () => new Response("No.", { status: 422 }) };
  const [first, second] = [await tab(t, refusing), await tab(t, refusing)];
  const [one, other] = [first, second].map(({ timelines }) => timelines.open(LOBBY).timeline);

  await one.send("spam");
  await until(() => unsent(other).length === 1);
  other.discard(other.items.at(-1)?.key ?? "");
  await until(() => unsent(one).length === 0);
  await committed();
  assert.deepEqual(await keys(database), []);
});

test("an unfinished change of a message that is not loaded is repeated after a reload", async (t) => {
  const before = await tab(t, { edit: async () => new Response(null, { status: 503 }) });
  const { timeline, close } = before.timelines.open(LOBBY);
  void timeline.edit("lobby/77", "corrected");
  close();
  before.close();
  await committed();

  const edits: string[] = [];
  await tab(t, { edit: async ({ id, text }) => edits.push(`${id} ${text}`) });
  await until(async () => edits.length > 0 && (await keys(database)).length === 0);
  assert.deepEqual(edits, ["lobby/77 corrected"]);
});

test("the draft and the outbox of version 0.8.0 move into the database", async (t) => {
  const options = { contentType: "text/markdown", idempotencyKey: "1-2" };
  const pending = [{ key: "1-2", body: btoa("written offline"), options, at: Date.now(), after: 1 }];
  const saved = JSON.stringify({ label: "1 alice lobby none", pending, changes: [] });
  localStorage.setItem("peerlink.chat.alice/outbox.3-4", JSON.stringify({ place: LOBBY, saved }));
  localStorage.setItem("peerlink.chat.alice/draft.lobby", '{"text":"a thought","picked":[]}');
  localStorage.setItem("peerlink.chat.alice/last-room", '"lobby"');
  (await tab(t)).close();
  await committed();

  const { drafts, timelines } = await tab(t);
  assert.equal(drafts.get("lobby").text, "a thought");
  assert.deepEqual(unsent(timelines.open(LOBBY).timeline), ["written offline"]);
  assert.equal(localStorage.getItem("peerlink.chat.alice/last-room"), '"lobby"');
});

test("a forgotten user leaves nothing, although another tab goes on writing", async (t) => {
  const other = await tab(t);
  const { timeline } = other.timelines.open(LOBBY);
  other.drafts.attach("lobby", file("secret"));
  void timeline.send("secret");
  await committed();

  other.drafts.set("lobby", written("secret"));
  const forgetting = forgetUser("alice");
  other.drafts.set("garden", written("secret"));
  await forgetting;
  void timeline.send("later");
  await until(() => !other.drafts.has("lobby"));
  other.close();
  await sleep(20);

  assert.deepEqual([Object.keys(localStorage), await keys(database)], [[], []]);
});

test("the next page completes a sign-out that its own page could not", async (t) => {
  const before = await tab(t);
  before.drafts.attach("lobby", file("secret"));
  await committed();
  const repair = breakDatabase(t);
  await forgetUser("alice");
  repair();

  assert.deepEqual((await tab(t)).drafts.files("lobby"), []);
  assert.deepEqual(await keys(database), []);
});
