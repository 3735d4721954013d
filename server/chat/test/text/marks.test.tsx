import assert from "node:assert/strict";
import { test } from "node:test";
import { folded } from "@peerlink/ui/format.ts";
import { renderToString } from "preact-render-to-string";
import { decorator } from "../../src/text/marks.tsx";

const marked = (query: string, text: string) => renderToString(<>{decorator([], "me", query)(text)}</>);

test("a word with an ignorable character is marked as a whole", () => {
  for (const ignorable of ["\u00ad", "\u200b", "\u200d", "\u2060", "\ufeff"]) {
    const word = `Miet${ignorable}vertrag`;

    assert.equal(marked("mietvertrag", `der ${word}.`), `der <mark>${word}</mark>.`);
    assert.equal(marked(word, "der Mietvertrag"), "der <mark>Mietvertrag</mark>");
    assert.equal(marked("vertrag", word), word);
    assert.equal(marked("上海", `在上${ignorable}海`), `在<mark>上${ignorable}海</mark>`);
  }
});

test("a mark does not take a part of the emoji beside its word", () => {
  assert.equal(marked("love", "❤\ufe0flove"), "❤\ufe0f<mark>love</mark>");
});

test("the filters of lists skip ignorable characters too", () => {
  assert.equal(folded("Miet\u00advertrag"), "mietvertrag");
});
