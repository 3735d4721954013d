// The rules of the photo store, without routers. Run them with `npm test`.
import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { test, type TestContext } from "node:test";
import { PeerLinkError, type StoredMessage } from "peerlink";
import { attachmentsOf } from "./attachments.js";
import { Photos } from "./photos.js";

const PNG = Buffer.from("89504e470d0a1a0a0000000d49484452", "hex");
const LIMITS = { photo: 20_000, user: 50_000, folder: 70_000 };
const HOUR_MS = 3_600_000;
const fail = (code: string) => Promise.reject(new PeerLinkError(code, code));

function setUp(t: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), "photos-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const messages = new Map<string, StoredMessage>();
  const routers = {
    message: async (id: string) => messages.get(id) ?? fail("UNKNOWN_MESSAGE"),
    feed: () => Promise.resolve({ groups: [], cursor: "", more: false }),
  };
  const restart = () => new Photos(folder, routers, LIMITS);
  const photos = restart();
  const files = () => readdirSync(folder).filter((name) => !name.includes("."));

  function upload(bytes = PNG, uploader = "alice", size = bytes.length) {
    const chunks = Readable.from([bytes.subarray(0, 3), bytes.subarray(3)]);
    return photos.add({ uploader, room: "order", size }, chunks);
  }

  /** Stores a message with a new photo, without telling the store. */
  async function post(id: string) {
    const attachment = await upload();
    const headers = { attachments: JSON.stringify([attachment]) };
    const fields = { id, sender: "alice", group: "order", headers };
    const message = fields as unknown as StoredMessage;
    messages.set(id, message);
    return { key: attachment.key, message };
  }

  const report = (type: "message" | "changed", message: StoredMessage) =>
    photos.onEvent({ type, group: "order", sequence: 1, message });
  const store = { folder, photos, restart, files };
  return { ...store, messages, routers, upload, post, report };
}

const retracted = (message: StoredMessage) => ({
  ...message,
  retracted: true,
  headers: undefined,
});

void test("only a complete image within the limit is stored", async (t) => {
  const { folder, upload } = setUp(t);
  for (const text of ["<svg onload='alert(1)'/>", "<!doctype html>", ""])
    await assert.rejects(upload(Buffer.from(text)), /Attach a JPEG/);
  await assert.rejects(upload(Buffer.concat([PNG], 20_001)), /can have/);
  await assert.rejects(upload(PNG, "alice", NaN), /can have/);
  for (const size of [PNG.length - 1, PNG.length + 1])
    await assert.rejects(upload(PNG, "alice", size), /another size/);
  assert.deepEqual(readdirSync(folder), []);

  const largest = Buffer.concat([PNG], 20_000);
  const { key, type } = await upload(largest);
  assert.equal(type, "image/png");
  assert.deepEqual(readFileSync(join(folder, key)), largest);
});

void test("the quotas count running uploads, until they fail", async (t) => {
  const { photos, upload, files } = setUp(t);
  const stalled = new PassThrough();
  const details = { uploader: "alice", room: "order", size: 1 };
  const running = photos.add(details, stalled);
  await Promise.all([upload(), upload()]);
  await assert.rejects(upload(), /no space/);
  await upload(PNG, "bob");
  await assert.rejects(upload(PNG, "bob"), /no space/);

  stalled.on("error", () => {}).destroy(new Error("the browser left"));
  await assert.rejects(running, /the browser left/);
  await upload();
  assert.equal(files().length, 4);
});

void test("an upload serves one send of its uploader in its room", async (t) => {
  const { photos, upload } = setUp(t);
  const attachment = await upload();
  const keys = [attachment.key];
  assert.throws(() => photos.claim(keys, "bob", "order", "a"), /again/);
  assert.throws(() => photos.claim(keys, "alice", "other", "a"), /again/);
  assert.throws(() => photos.claim(["../x"], "alice", "order", "a"), /again/);
  photos.claim(keys, "alice", "order", "b");
  assert.deepEqual(photos.claim(keys, "alice", "order", "b"), [attachment]);
  assert.throws(() => photos.claim(keys, "alice", "order", "c"), /again/);
});

void test("a photo is found only through its readable message", async (t) => {
  const { photos, messages, routers, post } = setUp(t);
  const { key, message } = await post("order/1");
  assert.equal((await photos.find(key, "order/1", routers))?.key, key);

  const stranger = { message: () => fail("NOT_A_MEMBER") };
  assert.equal(await photos.find(key, "order/1", stranger), undefined);
  const others = [{ sender: "bob" }, { group: "other" }, retracted(message)];
  for (const other of others) {
    messages.set("order/2", { ...message, ...other });
    assert.equal(await photos.find(key, "order/2", routers), undefined);
  }
});

void test("a retraction deletes a photo, and an edit does not", async (t) => {
  const { folder, post, report, files } = setUp(t);
  const { key, message } = await post("order/1");
  const copied = { ...message, id: "order/2", sender: "bob" };
  await report("message", copied);
  await report("changed", retracted(copied));
  await report("message", message);
  await report("changed", { ...message, text: "edited" });
  assert.deepEqual(files(), [key]);
  await report("changed", retracted(message));
  assert.deepEqual(readdirSync(folder), []);
});

void test("a reset deletes only the photos of erased messages", async (t) => {
  const { photos, messages, post, report, files } = setUp(t);
  const [kept, erased] = [await post("order/1"), await post("order/2")];
  for (const { message } of [kept, erased]) await report("message", message);
  messages.set("order/2", retracted(erased.message));
  await photos.onEvent({ type: "reset", group: "order", after: 0 });
  assert.deepEqual(files(), [kept.key]);
});

void test("a sweep finds trimming, also after a restart", async (t) => {
  const { folder, photos, messages, routers, restart, post, files } = setUp(t);
  const { key } = await post("order/1");
  photos.bind([key], "order/1");
  writeFileSync(join(folder, "interrupted"), PNG);
  const restarted = restart();
  messages.clear();

  // Neither an outage nor a revoked grant means that the message is gone.
  for (const [method, code] of [
    ["message", "UNAVAILABLE"],
    ["feed", "NOT_PERMITTED"],
  ] as const) {
    t.mock.method(routers, method, () => fail(code), { times: 1 });
    await assert.rejects(restarted.sweep(), { code });
    assert.deepEqual(files(), [key]);
  }
  await restarted.sweep();
  assert.deepEqual(files(), []);
});

void test("an upload without a message is deleted after a day", async (t) => {
  let now = 0;
  t.mock.method(Date, "now", () => now);
  const { photos, upload, post, report, files } = setUp(t);
  const [, claimed] = [await upload(), await upload()];
  const used = await post("order/1");
  await report("message", used.message);

  now = 24 * HOUR_MS - 1;
  photos.claim([claimed.key], "alice", "order", "a");
  await photos.sweep();
  assert.equal(files().length, 3);
  now += 1;
  await photos.sweep();
  assert.deepEqual(files().sort(), [claimed.key, used.key].sort());
  now += 24 * HOUR_MS;
  await photos.sweep();
  assert.deepEqual(files(), [used.key]);
});

void test("a malformed header has no attachments", () => {
  const entry = { key: "k", name: "n", type: "image/png", size: 1 };
  const parse = (list: unknown) =>
    attachmentsOf({ attachments: JSON.stringify(list) });
  assert.equal(parse(Array(10).fill(entry)).length, 10);
  for (const list of [Array(11).fill(entry), entry, [null]])
    assert.deepEqual(parse(list), []);
  for (const field of [{ key: 1 }, { size: -1 }, { width: "1" }])
    assert.deepEqual(parse([{ ...entry, ...field }]), []);
  assert.deepEqual(attachmentsOf({ attachments: "[" }), []);
});
