// A new TypeScript project that exchanges a message through the packed client.
import { connect, HttpApi, type Message, type PeerLinkClient } from "peerlink";

declare const process: { env: { ROUTER_URL: string } };

const url = process.env.ROUTER_URL;
const text = "hello from TypeScript";

async function peer(name: string): Promise<PeerLinkClient> {
  return connect({ url, token: (await new HttpApi({ url }).register(name)).token });
}

const alice = await peer("js-alice");
const bob = await peer("js-bob");
const arrival = new Promise<Message>((resolve) => bob.subscribe(resolve));
const sent = await alice.send("js-bob", text);
const message = await arrival;
await alice.track(sent.id).delivered("js-bob", { timeoutMs: 60_000 });
if (message.text !== text) throw new Error(`js-bob received ${message.text}`);

const timeline = bob.timeline("js-alice");
// @ts-expect-error The compiler would accept this property if the type were `any`.
void timeline.noSuchProperty;
timeline.close();

await Promise.all([alice.close(), bob.close()]);
