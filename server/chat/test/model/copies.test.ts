import assert from "node:assert/strict";
import { test } from "node:test";
import type { Timeline } from "peerlink";
import { fromStored } from "../../src/model/messages.ts";
import { channel, serve, sessionOf, settle, stored } from "../support/session.ts";
import { FakeTimeline } from "../support/timeline.ts";

const HISTORY = "GET /v1/conversations/books/messages";

test("a copy on the screen follows a deletion", async (t) => {
  let message = stored("books/3", { text: "the code is 1234" });
  serve(t, { [HISTORY]: () => ({ messages: [message] }) });
  const { session, conversations, signals } = sessionOf(t);
  conversations.set(channel("books"));
  const copy = session.copies.get("books/3");
  copy.subscribe(() => {});
  await settle();
  assert.equal(copy.message?.text, "the code is 1234");

  message = stored("books/3", { text: "", retracted: true });
  signals.onRevised?.({ conversation: "books" });
  await settle();

  assert.deepEqual([copy.message?.text, copy.message?.retracted], ["", true]);
});

test("a copy off the screen is read only when it returns", async (t) => {
  const requests = serve(t, { [HISTORY]: { messages: [stored("books/3", { text: "edited" })] } });
  const { session } = sessionOf(t);
  const copy = session.copies.get("books/3", fromStored(stored("books/3")));

  session.copies.outdate("books");
  await settle();
  assert.ok(!requests.includes(HISTORY));

  copy.subscribe(() => {});
  await settle();
  assert.equal(copy.message?.text, "edited");
});

test("a copy is the item of an open timeline, with its reactions", async (t) => {
  const requests = serve(t, {});
  const { session } = sessionOf(t);
  const timeline = new FakeTimeline();
  timeline.hold(1, 5);
  session.copies.share(timeline as unknown as Timeline);
  const copy = session.copies.get("books/3");
  copy.subscribe(() => {});

  timeline.hold(1, 5, 5, () => ({ reactions: [{ key: "🎉", count: 2, mine: false }] }));
  await settle();

  assert.equal(copy.message, timeline.items[2]);
  assert.ok(!requests.includes(HISTORY));
});

test("a message that is no longer stored is not mistaken for the one before it", async (t) => {
  serve(t, { [HISTORY]: { messages: [stored("books/2")] } });
  const copy = sessionOf(t).session.copies.get("books/3");

  copy.subscribe(() => {});
  await settle();

  assert.deepEqual([copy.isKnown, copy.message], [true, undefined]);
});
