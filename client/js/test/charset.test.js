import assert from "node:assert/strict";
import { test } from "node:test";
import { fromJson, sendRequest, toContent } from "../src/messages.js";

const base64 = (hex) => Buffer.from(hex, "hex").toString("base64");

test("a received body is decoded by its declared charset", () => {
  for (const [contentType, hex, text] of [
    [undefined, "61c3bc", "aü"],
    ["text/plain; charset=ISO-8859-1", "61fc", "aü"],
    ['text/csv; name="x;charset=koi8-r"; CHARSET="latin1"', "61fc", "aü"],
    ["text/plain; charset=windows-1252", "80", "€"],
    ["text/plain; charset=Shift_JIS", "93fa967b", "日本"],
    ["text/plain; charset=utf-16", "fffe6100fc00", "aü"],
    ["text/plain; charset=utf-16", "feff006100fc", "aü"],
    ["text/plain; charset=utf-16", "6100fc00", "aü"],
    ["text/plain; charset=klingon", "61c3bc", "aü"],
  ]) {
    assert.equal(toContent({ content_type: contentType, bodies: [base64(hex)] }, 0).text, text, contentType);
  }
});

test("a message from the HTTP API keeps its bytes beside its text", () => {
  const message = fromJson({ id: "a~b/1", content_type: "text/plain; charset=latin1", text: "aü", body_base64: base64("61fc") });

  assert.deepEqual([message.text, [...message.body]], ["aü", [0x61, 0xfc]]);
});

test("a string is labelled as the UTF-8 that is sent, and bytes keep their label", () => {
  const contentType = "text/csv;charset=latin1; header=present";
  const label = (content) => sendRequest("bob", content, { contentType }).request.send.content_type;

  assert.equal(label("aü"), "text/csv; charset=utf-8; header=present");
  assert.equal(label(Uint8Array.of(0xfc)), contentType);
});
