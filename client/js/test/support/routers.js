// Real routers, from the command line: LEADER_PID LEADER_URL FOLLOWER_URL...
// For a script that kills no router, LEADER_PID may be "none".
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { connect, HttpApi } from "../../src/index.js";

export const [leaderPid, ...urls] = process.argv.slice(2);
assert.ok((Number(leaderPid) > 1 || leaderPid === "none") && urls.length > 1, "arguments: LEADER_PID LEADER_URL FOLLOWER_URL...");

export async function register(url) {
  return (await new HttpApi({ url }).register(`peer-${randomBytes(4).toString("hex")}`)).token;
}

/** Connects as a new peer, unless the options have a token. */
export async function peer(t, url, options) {
  const client = await connect({ url, token: options?.token ?? (await register(url)), ...options });
  t.after(() => client.close());
  return client;
}
