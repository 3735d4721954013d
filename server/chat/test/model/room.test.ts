import assert from "node:assert/strict";
import { test } from "node:test";
import { detailsOf } from "@peerlink/ui/errors.ts";
import type { GroupInfo, Role } from "peerlink";
import type { ChatSession } from "../../src/model/session.ts";
import { Thread } from "../../src/model/thread.ts";
import { channel, direct, refusal, serve, sessionOf, settle, stored } from "../support/session.ts";

const group = (name: string, fields: Partial<GroupInfo> = {}) => ({
  group: name,
  channel: true,
  members: 2,
  role: "member",
  ...fields,
});

async function show(session: ChatSession, name: string) {
  const room = session.rooms.get(name);
  room.subscribe(() => {});
  await settle();
  return room;
}

test("all views of a room share its store and one request", async (t) => {
  const requests = serve(t, { "GET /v1/groups/books": group("books", { title: "Book club", role: "admin" }) });
  const { session, conversations } = sessionOf(t);
  conversations.set(channel("books"));

  const room = await show(session, "books");

  assert.equal(await show(session, "books"), room);
  assert.deepEqual(
    [room.title, room.conversation, room.isAdmin, room.obstacle],
    ["#Book club", "books", true, undefined],
  );
  assert.equal(requests.filter((request) => request === "GET /v1/groups/books").length, 1);
});

test("a change of one group reads only that group and the invitations again", async (t) => {
  const requests = serve(t, { "GET /v1/groups/books": group("books"), "GET /v1/groups/films": group("films") });
  const { session, conversations, signals } = sessionOf(t);
  conversations.set(channel("books"), channel("films"));
  await show(session, "books");
  await show(session, "films");
  session.invitations.subscribe(() => {});
  await settle();
  requests.length = 0;

  signals.onGroupChanged?.({ conversation: "films" });
  await settle();

  assert.deepEqual(requests, ["GET /v1/groups/films", "GET /v1/invitations"]);
});

test("after a gap, a room is read again only if the list shows that it has changed", async (t) => {
  let info = group("books", { revision: "a" });
  const requests = serve(t, { "GET /v1/groups/books": () => info });
  const { session, conversations } = sessionOf(t);
  conversations.set(channel("books", { groupRevision: "a" }));
  const room = await show(session, "books");
  requests.length = 0;

  session.catchUp();
  conversations.set(channel("books", { groupRevision: "a", unread: 1 }));
  await settle();
  assert.deepEqual(requests, []);

  info = group("books", { revision: "b", role: "reader" });
  session.catchUp();
  conversations.set(channel("books", { groupRevision: "b" }));
  await settle();
  assert.deepEqual([requests.length, room.obstacle], [1, "read-only"]);
});

test("a gap that undoes a signalled change of a room is noticed", async (t) => {
  let info = group("books", { revision: "a" });
  serve(t, { "GET /v1/groups/books": () => info });
  const { session, conversations, signals } = sessionOf(t);
  conversations.set(channel("books", { groupRevision: "a" }));
  const room = await show(session, "books");
  info = group("books", { revision: "b", members: 3 });
  signals.onGroupChanged?.({ conversation: "books", othersOnly: true });
  await settle();

  info = group("books", { revision: "a" });
  session.catchUp();
  await settle();

  assert.equal(room.info?.members, 2);
});

test("a name that is no group is a direct conversation", async (t) => {
  serve(t, {});
  const { session } = sessionOf(t);
  assert.equal(session.rooms.get("ann").isKnown, false);

  const room = await show(session, "ann");

  assert.deepEqual([room.isKnown, room.isGroup, room.person, room.conversation], [true, false, "ann", "ann~me"]);
  assert.equal(room.isClosed, false);
});

test("a private channel that the user has left, and a conversation of others, are no people", async (t) => {
  serve(t, { "GET /v1/groups/board": refusal(403, "NOT_A_MEMBER") });
  const { session } = sessionOf(t);

  assert.equal((await show(session, "board")).isClosed, true);
  assert.equal((await show(session, "ann~ben")).isClosed, true);
});

test("a failed read does not turn a group into a direct conversation", async (t) => {
  serve(t, { "GET /v1/groups/books": refusal(500, "INTERNAL") });

  const room = await show(sessionOf(t).session, "books");

  assert.deepEqual([room.isKnown, detailsOf(room.error).code], [false, "INTERNAL"]);
});

test("the session's host decides which rooms are queues", async (t) => {
  serve(t, {});

  const room = await show(sessionOf(t, { isQueue: async (_, name) => name === "jobs" }).session, "jobs");

  assert.deepEqual([room.isQueue, room.isGroup, room.person], [true, true, undefined]);
});

test("joining lets the user write, even if another device has joined first", async (t) => {
  let role: Role | null = null;
  serve(t, {
    "GET /v1/groups/books": () => group("books", { role }),
    "POST /v1/groups/books/join": () => {
      role = "member";
      return refusal(409, "ALREADY_A_MEMBER");
    },
  });
  const room = await show(sessionOf(t).session, "books");
  assert.deepEqual([room.isOutside, room.obstacle], [true, "not-a-member"]);

  await room.join();
  await settle();

  assert.deepEqual([room.isOutside, room.obstacle], [false, undefined]);
});

test("a reader cannot write, and neither can a user who has blocked the other person", async (t) => {
  serve(t, {
    "GET /v1/groups/news": group("news", { role: "reader" }),
  });
  const { session, conversations, signals } = sessionOf(t);
  signals.onBlocks?.(["mal"]);
  conversations.set(channel("news"), direct("mal"));

  assert.equal((await show(session, "news")).obstacle, "read-only");
  assert.equal((await show(session, "mal")).obstacle, "blocked");
});

test("an update sends only the settings that the user has changed", async (t) => {
  const sent: unknown[] = [];
  serve(t, { "PATCH /v1/groups/books": (_, body) => void sent.push(body) });
  const room = sessionOf(t).session.rooms.get("books");

  await room.update({ title: "Books", topic: "New" }, { title: "Books", topic: "Old" });
  await room.update({ title: "Books" }, { title: "Books" });

  assert.deepEqual(sent, [{ topic: "New" }]);
});

test("a ban updates the list of members", async (t) => {
  let members = [
    { peer: "ann", display_name: "Ann" },
    { peer: "mal", display_name: "Mal" },
  ];
  serve(t, {
    "GET /v1/groups/books/members": () => ({ members, more: false }),
    "PUT /v1/groups/books/bans/mal": () => void (members = members.slice(0, 1)),
  });
  const { session } = sessionOf(t);
  const room = session.rooms.get("books");
  room.members.subscribe(() => {});
  await settle();
  assert.equal(room.members.data?.members.length, 2);

  await room.ban("mal");
  await settle();

  assert.deepEqual(
    room.members.data?.members.map(({ peer }) => peer),
    ["ann"],
  );
});

test("leaving the open room shows the channels, and declining an invitation keeps the route", async (t) => {
  serve(t, { "POST /v1/groups/books/leave": {}, "POST /v1/groups/secret/leave": {} });
  const { session, conversations } = sessionOf(t);
  conversations.set(channel("books"));
  session.navigation.go({ room: "books" });

  await session.rooms.get("secret").leave();
  assert.deepEqual(session.navigation.route, { room: "books" });

  await session.rooms.get("books").leave();
  assert.deepEqual(session.navigation.route, { view: "browse" });
});

test("only the stores of rooms on the screen are kept without a bound", async (t) => {
  serve(t, {});
  const { session } = sessionOf(t);
  const shown = await show(session, "shown");
  const hidden = session.rooms.get("hidden");

  for (let index = 0; index < 1_000; index++) session.rooms.get(`room-${index}`);

  assert.equal(session.rooms.get("shown"), shown);
  assert.notEqual(session.rooms.get("hidden"), hidden);
});

test("a thread reads again after a change in its room", async (t) => {
  let replies = 1;
  const root = stored("books/7");
  serve(t, { "GET /v1/conversations/books/threads/7": () => ({ root, replies, following: true }) });
  const { session, conversations, signals } = sessionOf(t);
  conversations.set(channel("books"));
  const thread = new Thread(session, session.rooms.get("books"), 7);
  thread.subscribe(() => {});
  await settle();

  replies = 2;
  signals.onRevised?.({ conversation: "films" });
  await settle();
  assert.equal(thread.data?.replies, 1);

  signals.onRevised?.({ conversation: "books" });
  await settle();
  assert.equal(thread.data?.replies, 2);
});
