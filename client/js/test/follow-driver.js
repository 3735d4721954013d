// Catches up with the issuer "shop", and prints each event for RoomCopies.java. It crashes after the given number of events.
// Usage: follow-driver.js URL TOKEN STATE_FILE EVENTS
import { writeSync } from "node:fs";

import { FileStore } from "../src/file-store.js";
import { HttpApi } from "../src/index.js";

const [url, token, file, events] = process.argv.slice(2);
let left = Number(events);

function fields(event) {
  if (event.message) {
    const { sender, retracted, text, reactions = [] } = event.message;
    const counts = reactions.map(({ key, count }) => `${key}=${count}`).sort();
    return [event.sequence, `${sender}|${retracted ? "retracted" : text}|${counts}`];
  }
  if (event.type === "group") return [0, `${event.info.title ?? ""}|${event.members.map(({ peer }) => peer).sort()}`];
  return [event.after ?? event.first ?? 0, event.last ?? ""];
}

function print(event) {
  writeSync(1, `${[event.type, event.group, ...fields(event)].join("\t")}\n`);
  if (--left === 0) process.exit(0);
}

await new HttpApi({ url, token }).backEnd("shop").follow(new FileStore(file), print, { untilCaughtUp: true });
