import { html, render, useMemo } from "htm/preact";
import { App } from "./app.js";
import { usePoll } from "./lib/hooks.js";
import { applyTheme } from "./lib/theme.js";
import { loadSite } from "./site.js";
import { Failure, Loading } from "./ui/states.js";

function Root() {
  const { data, error, reload } = usePoll(loadSite, []);
  const app = useMemo(() => data && html`<${App} site=${data} />`, [data]);
  return app ?? html`<main class="boot">${error ? html`<${Failure} error=${error} retry=${reload} />` : html`<${Loading} />`}</main>`;
}

applyTheme();
render(html`<${Root} />`, document.body);
