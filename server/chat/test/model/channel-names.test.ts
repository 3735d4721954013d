import assert from "node:assert/strict";
import { test } from "node:test";
import { channelNamesOf } from "../../src/model/channel-names.ts";
import { findMentions } from "../../src/model/mentions.ts";
import { channel, serve, sessionOf, settle } from "../support/session.ts";

test("a hash sign names the user's channels at once, and the public ones after one read", async (t) => {
  const requests = serve(t, { "GET /v1/groups": { groups: [{ group: "swap-1", title: "Seed swap", members: 2 }] } });
  const { session, conversations } = sessionOf(t);
  conversations.set(channel("books-1", { displayName: "books" }));
  const names = channelNamesOf(session);
  const linked = (text: string) => findMentions(text, names.in(text), "#").map(({ peer }) => peer);
  const reads = () => requests.filter((request) => request === "GET /v1/groups").length;

  assert.deepEqual(linked("see #Books, item #1, C#books"), ["books-1"]);
  await settle();
  assert.equal(reads(), 0);
  assert.deepEqual(linked("#seed swap"), []);
  await settle();
  assert.deepEqual(linked("#seed swap or #bookshelf"), ["swap-1"]);
  assert.deepEqual(names.search("sw"), [["Seed swap", "swap-1"]]);
  assert.deepEqual(names.search("Seed swap "), []);
  assert.equal(reads(), 1);
});
