// A new React project that renders the packed client's hooks on a server.
import { connect, HttpApi, type PeerLinkClient } from "peerlink";
import { useConversationList, useTimeline } from "peerlink/react";
import { StrictMode } from "react";
import { renderToString } from "react-dom/server";

declare const process: { env: { ROUTER_URL: string } };

function Page({ client }: { client?: PeerLinkClient }) {
  const { items, loaded, typists } = useTimeline(client, "js-bob");
  const { hasMore } = useConversationList(client);
  return <p>{[loaded ? items.map((item) => item.text) : "loading", typists.length, hasMore].join()}</p>;
}

const url = process.env.ROUTER_URL;
const client = await connect({ url, token: (await new HttpApi({ url }).register("react-alice")).token });
const html = renderToString(
  <StrictMode>
    <Page />
    <Page client={client} />
  </StrictMode>,
);
await client.close();
if (html !== "<p>loading,0,false</p>".repeat(2)) throw new Error(`the server rendered ${html}`);
