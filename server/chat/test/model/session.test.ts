import assert from "node:assert/strict";
import { test } from "node:test";
import { forgetUser } from "../../src/model/storage.ts";
import { channel, direct, serve, sessionOf, settle } from "../support/session.ts";
import { FakeTab } from "../support/tab.ts";

test("the total counts direct messages, mentions in channels and followed threads", (t) => {
  serve(t, {});
  const { session, conversations, threads } = sessionOf(t);
  conversations.set(
    direct("ann", { unread: 2 }),
    channel("books", { unread: 40, unreadMentions: 1 }),
    direct("noisy", { unread: 9, muted: true }),
    direct("unmuted", { unread: 4, muted: true, mutedUntil: new Date(0) }),
  );
  threads.set({ name: "books", unread: 3, unreadMentions: 0 });

  assert.deepEqual(session.counts(), { threads: 3, invitations: 0, mentions: 1, total: 10 });
});

test("a muted room counts in no badge, and one that is muted except for mentions in all", (t) => {
  serve(t, {});
  const { session, conversations, threads } = sessionOf(t);
  const mentioned = { unread: 5, unreadMentions: 2 };
  conversations.set(
    channel("noisy", { ...mentioned, muted: true }),
    channel("quiet", { ...mentioned, muted: true, mutedExcept: "mentions" }),
  );
  threads.set({ name: "noisy", ...mentioned }, { name: "quiet", unread: 3, unreadMentions: 1 });

  assert.deepEqual(session.counts(), { threads: 1, invitations: 0, mentions: 3, total: 3 });
});

test("every invitation is listed and counted, the newest first", async (t) => {
  const invitations = [1, 2, 3, 4, 5].map((day) => ({ group: `club${day}`, invited_by: "ann", at: `2026-01-0${day}` }));
  serve(t, {
    "GET /v1/invitations": (url) => ({ invitations: invitations.slice(0, Number(url.searchParams.get("limit"))) }),
  });
  const { session } = sessionOf(t);

  session.invitations.subscribe(() => {});
  await settle();

  assert.equal(session.invitations.data?.[0].group, "club5");
  assert.equal(session.counts().total, 5);
});

test("the list keeps loading past 1,000 conversations", (t) => {
  serve(t, {});
  const { conversations } = sessionOf(t);
  const loadMore = t.mock.method(conversations, "loadMore");

  conversations.set(...Array.from({ length: 1_000 }, (_, index) => direct(`user${index}`)));

  assert.equal(loadMore.mock.callCount(), 1);
});

test("the address of a direct message means the same message for both people, and nothing for a third", (t) => {
  serve(t, {});
  const { session, conversations } = sessionOf(t);
  conversations.set(direct("ann"));
  const address = session.navigation.href({ room: "ann", at: 7 });
  const routeOf = (name: string) => sessionOf(t, { name, tab: new FakeTab(address) }).session.navigation.route;

  assert.deepEqual(routeOf("ann"), { room: "me", thread: undefined, at: 7 });
  assert.equal(routeOf("me").room, "ann");
  assert.equal(routeOf("eve").room, "ann~me");
});

test("a visit starts in the last room, or else in general, or else among the channels", (t) => {
  serve(t, {});
  const { session, conversations } = sessionOf(t);
  assert.deepEqual(session.startRoute(), { view: "browse" });

  conversations.set(direct("ann"), channel("books"), channel("c1", { displayName: "general" }));
  assert.deepEqual(session.startRoute(), { room: "c1" });

  session.rememberRoom("ann");
  assert.deepEqual(session.startRoute(), { room: "ann" });
});

test("a new session continues at the previous route only for the same user", (t) => {
  serve(t, {});
  const resume = { name: "me", route: { room: "doctor" } };

  assert.deepEqual(sessionOf(t, { resume }).session.navigation.route, { room: "doctor" });
  assert.deepEqual(sessionOf(t, { resume, name: "other" }).session.navigation.route, {});
});

test("a closed session no longer follows the address", (t) => {
  serve(t, {});
  const tab = new FakeTab("#/books");
  const { session } = sessionOf(t, { tab });

  session.close();
  tab.visit("#/films", "push");

  assert.equal(session.navigation.route.room, "books");
});

test("drafts keep the keys under which browsers have saved them, and belong to one user", async (t) => {
  serve(t, {});
  localStorage.setItem("peerlink.chat.me/draft.books/7", JSON.stringify({ text: "half a", picked: [] }));
  assert.equal(sessionOf(t).session.drafts.get("books/7").text, "half a");

  const other = sessionOf(t, { name: "me2" }).session;
  assert.equal(other.drafts.get("books/7").text, "");
  other.drafts.set("books", { text: "mine", picked: [] });
  await forgetUser("me");

  assert.deepEqual(Object.keys(localStorage), ["peerlink.chat.me2/draft.books"]);
});
