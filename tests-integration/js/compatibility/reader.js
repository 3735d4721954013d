// Does what ReleasedReader.java does, with a release's JavaScript client.
// Usage: reader.js CLIENT_DIRECTORY URL
import assert from "node:assert/strict";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [directory, url] = process.argv.slice(2);
const { connect, HttpApi } = await import(pathToFileURL(join(directory, "src/index.js")).href);

async function expect(list, expected) {
  const deadline = Date.now() + 30_000;
  while (list.length < expected.length && Date.now() < deadline) await pause(20);
  assert.deepEqual(list, expected);
}

const events = [];
const { token } = await new HttpApi({ url }).register("js-reader");
const old = await connect({ url, token, onError: (error) => void events.push(error) });
await old.http.joinGroup("club");
old.watch({ onSync: () => void events.push("sync"), onTyping: ({ peer }) => void events.push(`${peer} types`) });
await expect(events, ["sync"]);
console.log("started");
await once(process.stdin, "data");

const received = [];
old.subscribe((message) => void received.push(message.text));
await expect(received, ["edited", "last"]);
await expect(events, ["sync", "editor types"]);
const stored = (await old.http.history("club")).messages.map((message) => message.text);
assert.deepEqual(stored, received);
assert.equal((await old.http.conversations()).conversations[0].unread, 2);
assert.equal((await old.http.members("club")).members[0].peer, "editor");
await old.http.joinGroup("hall");
await old.send("hall", "hello");
const channel = (await old.http.history("hall")).messages.map((message) => message.text);
assert.deepEqual(channel.slice(0, 2), ["root", "reply"]);
process.exit(0);
