// Sets up users and rooms through the API of routers in development mode. The Java test passes their URLs, the leader's first.
import { connect, HttpApi, SignInApi } from "../../../client/js/src/index.js";

export const urls = process.env.ROUTER_URLS.split(" ");
export const ISSUER = process.env.ISSUER ?? "club";
export const PATIENCE_MS = Number(process.env.PATIENCE_MS ?? 60_000);
export const operator = new HttpApi({ url: urls });
const RUN = Date.now().toString(36);

/** Creates a user with a derived name, and returns that name. */
export async function user(displayName, subject = `${crypto.randomUUID()}@example.com`) {
  return (await operator.request("PUT", `/v1/issuers/${ISSUER}/users/${encodeURIComponent(subject)}`, { json: displayName ? { display_name: displayName } : {} })).name;
}

/** Creates a public channel with this title, and returns its name. */
export async function channel(title, members, settings = {}) {
  const name = `room-${RUN}-${crypto.randomUUID().slice(0, 8)}`;
  await operator.request("PUT", `/v1/issuers/${ISSUER}/groups/${name}`, { json: { channel: true, title, members, ...settings } });
  await operator.request("PATCH", `/v1/cluster/groups/${name}`, { json: { private: false } });
  return name;
}

export async function linkFor(name) {
  const whom = name ? { subjects: [name] } : { new_users: 1 };
  return (await operator.request("POST", "/v1/sign-in-links", { json: { issuer: ISSUER, ...whom } })).links[0].secret;
}

export const tokenOf = async (name) => (await new SignInApi({ url: urls }).redeemLink(await linkFor(name))).token;

/** A user outside the browser. */
export async function program(t, name) {
  const client = await connect({ url: urls, token: await tokenOf(name), onError: () => {} });
  t.after(() => client.close());
  return client;
}
