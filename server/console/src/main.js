import { html, render, useMemo } from "htm/preact";
import { HttpApi } from "peerlink";
import { App } from "./app.js";
import { usePoll } from "./lib/hooks.js";
import { applyTheme } from "./lib/theme.js";
import { Failure, Loading } from "./ui/states.js";

/**
 * @typedef {object} Site
 * @property {string} cluster
 * @property {string[]} urls this page's router first, then the routers to fail over to
 * @property {string} registration
 * @property {boolean} operatorTokenNeeded
 */

const home = new URL(".", location.href).href.replace(/\/$/, "");

/** @returns {Promise<Site>} */
async function loadSite() {
  const info = await new HttpApi({ url: home }).request("GET", "/v1/info");
  return {
    cluster: info.cluster,
    urls: [...new Set([home, ...info.urls])],
    registration: info.registration,
    operatorTokenNeeded: info.operator_token_needed,
  };
}

function Root() {
  const { data, error, reload } = usePoll(loadSite, []);
  const app = useMemo(() => data && html`<${App} site=${data} />`, [data]);
  return app ?? html`<main class="boot">${error ? html`<${Failure} error=${error} retry=${reload} />` : html`<${Loading} />`}</main>`;
}

applyTheme();
render(html`<${Root} />`, document.body);
