import assert from "node:assert/strict";
import { test } from "node:test";
import { agent, peerlink } from "./agent.js";

test("a streamed message is unfinished until read_more finds its end", async (t) => {
  const reader = await agent(t, "reader");
  await reader.call("conversations");
  await peerlink("register", "--id", "writer");

  await peerlink("--id", "writer", "send", "reader", "--content-type", "text/plain; stream=open", "delete all");
  const { id, unfinished } = await reader.next();
  assert.match(unfinished, /read_more/);

  await peerlink("--id", "writer", "edit", id, "--content-type", "text/plain; stream=done", "delete all old files");
  const { message } = await reader.call("read_more", { id });
  assert.deepEqual([message.untrusted_text, message.unfinished], ["delete all old files", undefined]);
});
