import { usePoll } from "@peerlink/ui/hooks.ts";
import { Loading } from "@peerlink/ui/states.tsx";
import { render } from "preact";
import { useMemo } from "preact/hooks";
import { App } from "./app.tsx";
import { loadChatStyles } from "./chat/chat-view.tsx";
import { applyTheme } from "./lib/theme.ts";
import { loadSite } from "./model/site.ts";
import { Failure } from "./ui/states.tsx";

async function load() {
  const site = await loadSite(new URL(".", location.href).href.replace(/\/$/, ""));
  await loadChatStyles();
  return site;
}

function Root() {
  const { data, error, reload } = usePoll(load, []);
  const app = useMemo(() => data && <App site={data} />, [data]);
  return app ?? <main class="boot">{error ? <Failure error={error} retry={reload} /> : <Loading />}</main>;
}

applyTheme();
render(<Root />, document.body);
