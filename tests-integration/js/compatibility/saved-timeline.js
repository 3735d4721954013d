// Saves the timeline of the group "lounge" with a failed send in it, or opens a saved one and prints its items before and after a read.
// Usage: saved-timeline.js CLIENT_DIRECTORY URL TOKEN save|open FILE
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const [directory, url, token, command, file] = process.argv.slice(2);
const { connect } = await import(pathToFileURL(join(directory, "src/index.js")).href);

/** @param {{items: {text: string, editedAt?: Date, error?: {code: string}}[]}} timeline */
function print({ items }) {
  console.log(items.map(({ text, editedAt, error }) => text + (editedAt ? " (edited)" : "") + (error ? ` (${error.code})` : "")).join(" | "));
}

const client = await connect({ url, token });
const timeline = client.timeline("lounge", { saved: command === "open" ? readFileSync(file, "utf8") : undefined });
print(timeline);
await timeline.refresh();
assert.ifError(timeline.error);
print(timeline);
if (command === "save") {
  // The routers refuse this time to live.
  assert.equal(await timeline.send("unsent", { ttlMs: 1 }), undefined);
  writeFileSync(file, timeline.save());
}
await client.close();
