import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../src/index.js";
import { eventually } from "./support/fake.js";
import { FakeRoom } from "./support/room.js";

const PICTURE = { text: undefined, content_type: "image/png", omitted_bytes: 250_000 };

function pushPicture(room) {
  const first_sequence = String(room.append(1, PICTURE));
  const run = { conversation: "lobby", first_sequence, sender: "bob", sent_at_ms: first_sequence, content_type: "image/png" };
  room.signal({ posted: { messages: [{ ...run, bodies: [""], omitted_bytes: [250_000] }] } });
}

test("a timeline, a list and a watch pass maxBody to every read, and report the size", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(1, PICTURE);
  const { http } = room.client;
  const read = http.conversations.bind(http);
  http.conversations = async (page) => ({ conversations: [{ ...(await read(page)).conversations[0], last_message: room.messages.at(-1) }], more: false });
  const timeline = room.client.timeline("lobby", { maxBody: 0 });
  const list = room.client.conversationList({ maxBody: 0 });
  const sizes = [];
  await room.client.watchChannel("lobby", ({ omittedBytes, body }) => sizes.push([omittedBytes, body.length]), { after: 0, maxBody: 0 });
  await eventually(() => timeline.loaded && list.loaded && sizes.length === 1);
  pushPicture(room);
  await eventually(() => timeline.items.length === 2 && sizes.length === 2);

  assert.deepEqual(sizes, [[250_000, 0], [250_000, 0]]);
  assert.deepEqual(timeline.items.map(({ omittedBytes }) => omittedBytes), [250_000, 250_000]);
  await eventually(() => list.items[0].lastMessage?.bytes === 250_000 && list.items[0].lastMessage.binary);
  // Only the read of the group has no parameters.
  assert.deepEqual(room.requests.filter((query) => query.size > 0 && query.get("max_body") !== "0"), []);
  assert.throws(() => room.client.timeline("lobby", { maxBody: -1 }), RangeError);
});

test("the session asks for the largest body that a reader needs", async (t) => {
  const room = await FakeRoom.open(t);
  const limit = () => room.cluster.socket.sent("watch").at(-1).max_body;
  room.client.timeline("lobby", { maxBody: 10 });
  assert.equal(limit(), 10);

  room.client.conversationList({ maxBody: 20 });
  assert.equal(limit(), 20);
  const unlimited = room.client.timeline("lobby");
  assert.equal(limit(), undefined);
  unlimited.close();
  assert.equal(limit(), 20);
  room.client.watch({ onSent: () => {} });
  assert.equal(limit(), undefined);
});

test("a watch without a limit reads a body that the router omitted for another reader", async (t) => {
  const room = await FakeRoom.open(t);
  const texts = [];
  await room.client.watchChannel("lobby", ({ text }) => texts.push(text));
  await room.settled();
  pushPicture(room);
  room.messages[0] = { ...room.messages[0], text: "whole", omitted_bytes: undefined };
  await eventually(() => texts.length === 1);
  assert.deepEqual(texts, ["whole"]);
});

test("the calls for bodies, names, bans and reactions use their routes", async () => {
  const paths = [];
  const fetch = async ({ pathname, search }) => {
    paths.push(pathname + search);
    if (pathname.endsWith("/2/body")) return Response.json({ code: "UNKNOWN_MESSAGE" }, { status: 404, headers: { "Content-Type": "application/problem+json" } });
    return pathname.endsWith("/body") ? new Response(new Uint8Array([0xff, 0, 0xfe])) : Response.json({});
  };
  const http = new HttpApi({ url: "http://localhost:1", token: "token", fetch });

  assert.deepEqual(await http.body("lobby/1"), new Uint8Array([0xff, 0, 0xfe]));
  await assert.rejects(http.body("lobby/2"), { code: "UNKNOWN_MESSAGE" });
  await http.profiles(["ann", "bob"]);
  await http.backEnd("shop").bans("lobby");
  await http.backEnd("shop").reactions("lobby", { from: 3 });
  assert.deepEqual(paths.slice(2), ["/v1/peers?names=ann%2Cbob", "/v1/issuers/shop/groups/lobby/bans", "/v1/issuers/shop/groups/lobby/reactions?from=3"]);
});
