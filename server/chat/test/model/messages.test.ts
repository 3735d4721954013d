import assert from "node:assert/strict";
import { test } from "node:test";
import { PeerLinkError } from "peerlink";
import { excerpt, MARKDOWN, roomOf, safeName } from "../../src/model/messages.ts";
import { inPlainWords, Refusal } from "../../src/model/words.ts";

test("a message belongs to its group, or to the room of the other person", () => {
  assert.deepEqual(
    ["books/3", "ann~me/3", "me~zoe/3", "me~me/3"].map((id) => roomOf(id, "me")),
    ["books", "ann", "zoe", "me"],
  );
});

test("an excerpt is one line, and never shows a deleted text", () => {
  assert.equal(excerpt({ contentType: MARKDOWN, text: "# Plan\n**do** `it`" }), "Plan do it");
  assert.equal(excerpt({ contentType: "text/plain", text: "**stars** stay" }), "**stars** stay");
  assert.equal(excerpt({ contentType: "text/plain", text: "secret", retracted: true }), "Deleted message");
  assert.equal(excerpt({ contentType: "image/png", text: "" }), "(picture)");
  assert.equal(excerpt({ contentType: "image/svg+xml", text: "" }), "(file)");
});

test("a file's name loses its directories and invisible characters", () => {
  assert.equal(safeName("../a\u202egnp.exe"), ".._agnp.exe");
  assert.equal(safeName(" \n"), "file");
});

test("a member reads what to do about an error, and never its code", () => {
  assert.equal(
    inPlainWords(new PeerLinkError("NOT_A_MEMBER", "peer x is not in y")),
    "You are not a member here. Join first.",
  );
  assert.equal(inPlainWords(new Refusal("Please be kind.")), "Please be kind.");
  for (const error of [new TypeError("x is undefined"), undefined, "text"]) {
    assert.equal(inPlainWords(error), "Something went wrong. Try again.");
  }
});
