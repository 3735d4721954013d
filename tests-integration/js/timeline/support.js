// The Java test passes the routers' URLs. Those of TimelineIT keep messages for 2 seconds, unless a group has its own retention.
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { connect, HttpApi } from "../../../client/js/src/index.js";

export const urls = process.env.ROUTER_URLS.split(" ");
export const KEPT = { retentionMs: 3_600_000 };
export const unique = (prefix) => `${prefix}-${randomBytes(4).toString("hex")}`;

export async function user(prefix) {
  const { name, token } = await new HttpApi({ url: urls }).register(unique(prefix));
  return { name, token, http: new HttpApi({ url: urls, token }) };
}

export async function session(t, { token }, { handler = () => {}, ...options } = {}) {
  const client = await connect({ url: urls, token, onError: () => {}, ...options });
  t.after(() => client.close({ timeoutMs: 0 }));
  client.subscribe(handler);
  return client;
}

export async function group(settings, owner, ...members) {
  const name = unique("group");
  await owner.http.createGroup(name, settings);
  for (const { http } of members) await http.joinGroup(name);
  return name;
}

/** Repeats the assertions until they pass. */
export async function passes(assertions) {
  for (const deadline = performance.now() + 20_000; ; await sleep(50)) {
    try {
      return await assertions();
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}

/** What a timeline shows, in the form of `history`. */
export const shown = ({ items }) => items.map((m) => [m.id, m.sender, m.text, m.retracted, m.editedAt?.getTime() ?? NaN, m.reactions, m.states]);

export async function history(http, name) {
  const { messages } = await http.history(name, { limit: 1_000, states: true });
  return messages.map((m) => [m.id, m.sender, m.text ?? "", m.retracted ?? false, Date.parse(m.edited_at), m.reactions ?? [], m.states]);
}
