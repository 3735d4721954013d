import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "peerlink";
import { mentionsIn, typedMention } from "../../src/model/mentions.ts";
import { People } from "../../src/model/people.ts";

const mentioned = (text: string) => mentionsIn(text, [], [["Ann", "ann"]]);

test("code and mail addresses mention nobody", () => {
  for (const text of [
    "`@Ann`",
    "```\n@Ann",
    "~~~\n@Ann\n~~~",
    "    @Ann",
    "so:\n\n\tone\n\t@Ann",
    "me@Ann.example",
    "@Anne",
  ]) {
    assert.deepEqual(mentioned(text), [], text);
  }
});

test("a name outside code is a mention, in any case", () => {
  for (const text of ["@ann", "    code\n@Ann", "- one\n    - @Ann", "~~~\ncode\n~~~\n@Ann!"]) {
    assert.deepEqual(mentioned(text), ["ann"], text);
  }
});

test("a known person's peer name is a mention too", () => {
  const people = new People(new HttpApi({ url: "http://127.0.0.1:1" }));
  people.learn("bot", "");
  people.learn("mia", "Mia Berg");

  assert.deepEqual(mentionsIn("@bot, ask @mia or @nobody", [], people.unique()), ["bot", "mia"]);
});

test("the longest name wins", () => {
  assert.deepEqual(
    mentionsIn(
      "@Ann Lee",
      [],
      [
        ["Ann", "ann"],
        ["Ann Lee", "lee"],
      ],
    ),
    ["lee"],
  );
});

test("namesakes that the author picked are all mentioned", () => {
  assert.deepEqual(
    mentionsIn(
      "@Sam and @Sam",
      [
        ["Sam", "one"],
        ["Sam", "two"],
      ],
      [],
    ),
    ["one", "two"],
  );
});

test("the mention before the caret may have spaces, and a mail address is none", () => {
  assert.deepEqual(typedMention("hi @Ann L", 9), { start: 3, prefix: "Ann L" });
  assert.deepEqual(typedMention("@", 1), { start: 0, prefix: "" });
  assert.equal(typedMention("me@Ann", 6), undefined);
});
