import assert from "node:assert/strict";
import { test } from "node:test";
import { typedShortcode } from "../../src/model/emoji.ts";
import { ALL, inTone, searchEmoji } from "../../src/model/emoji-list.ts";

test("a search finds an emoji by its short name, its label or a keyword, the best one first", () => {
  const best = (query: string) => searchEmoji(query).at(0)?.character;

  assert.deepEqual(["smile", "+1", "-1", "Thumbs up", "flag norw", "heart", "zzzzzz"].map(best), [
    "😄",
    "👍",
    "👎",
    "👍",
    "🇳🇴",
    "❤️",
    undefined,
  ]);
});

test("every emoji is found by its label", () => {
  assert.ok(ALL.length > 1_900);
  assert.deepEqual(
    ALL.filter((emoji) => !searchEmoji(emoji.label).includes(emoji)),
    [],
  );
});

test("a skin tone changes only the emoji that have skin", () => {
  assert.deepEqual([inTone("👍", "🏽"), inTone("👍", ""), inTone("🎉", "🏽")], ["👍🏽", "👍", "🎉"]);
});

test("an emoticon, a time and an address start no completion", () => {
  const typed = (text: string) => typedShortcode(text, text.length);

  assert.deepEqual(typed("so :smi"), { start: 3, prefix: "smi" });
  for (const text of [":D", ":-)", "at 10:30", "note:this", "std::vec", ":smile:"]) {
    assert.equal(typed(text), undefined, text);
  }
});
