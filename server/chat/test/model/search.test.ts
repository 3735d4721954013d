import assert from "node:assert/strict";
import { test } from "node:test";
import { detailsOf } from "@peerlink/ui/errors.ts";
import { MessageSearch } from "../../src/model/search.ts";
import { refusal, serve, sessionOf, settle, stored } from "../support/session.ts";

const SEARCH = "POST /v1/search";
const cursorOf = (body: unknown) => (body as { cursor?: string }).cursor;

test("a search passes empty pages, and leaves out blocked people", async (t) => {
  const messages = [stored("books/2", { sender: "mal" }), stored("books/1")];
  serve(t, {
    [SEARCH]: (_, body) => (cursorOf(body) ? { messages, cursor: null } : { messages: [], cursor: "c" }),
  });
  const { session, signals } = sessionOf(t);
  signals.onBlocks?.(["mal"]);

  const search = new MessageSearch(session, "hello");
  await settle();

  assert.deepEqual([search.hits.map(({ id }) => id), search.searching, search.hasMore], [["books/1"], false, false]);
});

test("after a failure, a search continues where it was", async (t) => {
  const pages = [
    { messages: [stored("books/2")], cursor: "c" },
    refusal(500, "INTERNAL"),
    { messages: [stored("books/1")], cursor: null },
  ];
  const cursors: (string | undefined)[] = [];
  serve(t, { [SEARCH]: (_, body) => pages[cursors.push(cursorOf(body)) - 1] });
  const search = new MessageSearch(sessionOf(t).session, "hello");
  await settle();
  assert.equal(detailsOf(search.error).code, "INTERNAL");

  await search.more();

  assert.deepEqual([search.hits.length, search.error, cursors], [2, undefined, [undefined, "c", "c"]]);
});
