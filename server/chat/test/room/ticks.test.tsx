import assert from "node:assert/strict";
import { test } from "node:test";
import { render } from "preact-render-to-string";
import { ticks } from "../../src/room/ticks.tsx";

test("a reply that the recipient may not have opened does not show as read", () => {
  assert.match(render(ticks({ READ: 1 })), /aria-label="Read"/);
  assert.match(render(ticks({ READ: 1 }, { isReply: true })), /aria-label="Delivered"/);
});
