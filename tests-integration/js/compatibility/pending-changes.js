// Saves the timeline of the group "ticket" with one refused change and three unsent ones, or opens a saved one and prints its items
// before and after the routers have applied the changes.
// Usage: pending-changes.js CLIENT_DIRECTORY URL TOKEN save|open FILE
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const [directory, url, token, command, file] = process.argv.slice(2);
const { connect } = await import(pathToFileURL(join(directory, "src/index.js")).href);

/** @typedef {{text: string, retracted?: boolean, changing?: boolean, reactions?: {key: string}[], error?: {code: string}}} Item */

/** @param {Item} item */
function describe({ text, retracted, reactions = [], error }) {
  const notes = [...(retracted ? ["retracted"] : []), ...reactions.map(({ key }) => key), ...(error ? [error.code] : [])];
  return [text, ...notes.map((note) => `(${note})`)].join(" ").trim();
}

/**
 * Gives each unsent change another hour, because the fixture must outlive the 23 hours for which a client repeats a change.
 * @param {string} saved
 */
function renewed(saved) {
  return saved.replaceAll(/"expiresAt":\d+/g, `"expiresAt":${Date.now() + 3_600_000}`);
}

const client = await connect({ url, token });
const timeline = client.timeline("ticket", { saved: command === "open" ? renewed(readFileSync(file, "utf8")) : undefined });
if (command === "save") {
  await timeline.refresh();
  assert.equal(await timeline.edit("ticket/4", "another peer's message"), false);
  void timeline.edit("ticket/1", "first, edited");
  void timeline.react("ticket/2", "ok");
  void timeline.retract("ticket/3");
  writeFileSync(file, timeline.save());
  // Exits before the event loop can send the three changes.
  process.exit(0);
}
console.log(timeline.items.map(describe).join(" | "));
await new Promise((resolve) => timeline.subscribe(() => timeline.items.some((/** @type {Item} */ item) => item.changing) || resolve(undefined)));
await timeline.refresh();
assert.ifError(timeline.error);
console.log(timeline.items.map(describe).join(" | "));
await client.close();
