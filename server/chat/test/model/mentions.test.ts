import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "peerlink";
import { formerNames, mentionsIn, typedMention } from "../../src/model/mentions.ts";
import { People } from "../../src/model/people.ts";

const mentioned = (text: string) => mentionsIn(text, [], [["Ann", "ann"]]);

test("code and mail addresses mention nobody", () => {
  for (const text of [
    "`@Ann`",
    "```\n@Ann",
    "see ```a\n@Ann```",
    "    @Ann",
    "so:\n\n\tone\n\t@Ann",
    "me@Ann.example",
    "@Anne",
  ]) {
    assert.deepEqual(mentioned(text), [], text);
  }
});

test("a name outside code is a mention, in any case", () => {
  for (const text of [
    "@ann",
    "    code\n@Ann",
    "- one\n    - @Ann",
    "```\ncode\n```\n@Ann!",
    "(@Ann:)",
    "**@Ann**",
    "it`s @Ann`s",
    "type ``` @Ann",
  ]) {
    assert.deepEqual(mentioned(text), ["ann"], text);
  }
});

test("an address, a path and a link's label mention nobody", () => {
  for (const text of [
    "https://example.com/@ann/post",
    "https://example.com/?by=(@ann)",
    "medium.com/@ann",
    "npm install @ann/tool",
    "@ann@example.com",
    "[@Ann](https://example.com)",
  ]) {
    assert.deepEqual(mentioned(text), [], text);
  }
});

test("a slash can separate two mentions", () => {
  assert.deepEqual(mentionsIn("@Ann/@Bo", [["Bo", "bo"]], [["Ann", "ann"]]), ["ann", "bo"]);
});

test("a namesake that was picked and deleted again is not mentioned", () => {
  const picked: [string, string][] = [
    ["Sam", "wrong"],
    ["Sam", "right"],
  ];

  assert.deepEqual(mentionsIn("@Sam", picked, []), ["right"]);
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
    ).sort(),
    ["one", "two"],
  );
});

test("the mention before the caret may have spaces, and a mail address is none", () => {
  assert.deepEqual(typedMention("hi @Ann L", 9), { start: 3, prefix: "Ann L" });
  assert.deepEqual(typedMention("@", 1), { start: 0, prefix: "" });
  assert.equal(typedMention("me@Ann", 6), undefined);
});

test("accents and curled apostrophes matter only if they tell two names apart", () => {
  const known: [string, string][] = [
    ["José García", "jose"],
    ["Pat O'Brien", "pat"],
    ["Rene", "rene"],
    ["René", "rené"],
  ];

  assert.deepEqual(mentionsIn("@Jose Garcia and @Pat O’Brien", [], known), ["jose", "pat"]);
  assert.deepEqual(mentionsIn("@René, @rene and @Renè", [], known), ["rené", "rene"]);
});

test("a mention is still marked after its person has changed the name", () => {
  const current: [string, string][] = [
    ["Ann Smith", "ann"],
    ["Bo", "bo"],
  ];

  assert.deepEqual(formerNames("@Bo, ask @Ann Lee today", current), [["Ann Lee", "ann"]]);
  assert.deepEqual(formerNames("@Bo, ask @Ann Lee or @Kim", current), []);
  assert.deepEqual(formerNames("@Bo, ask @Ann Smith or @Kim", current), []);
});
