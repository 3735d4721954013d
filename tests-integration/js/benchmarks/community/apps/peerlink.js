// Opens PeerLink's apps with the chosen JavaScript client.
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { lightFetch } from "../generator/light-fetch.js";

/** @import { Traffic } from "../generator/traffic.js" */
/** @import { Community, Driver, PeerLinkSystem } from "../types.js" */

const CONNECTIONS_MAX = 512;
/** The timelines of this client lack methods that the app's model calls. */
const CLIENT_WITHOUT_MODEL = "0.8.0";
const COUNTED_CLIENT = new URL("counted-client.js", import.meta.url).href;

/**
 * @param {PeerLinkSystem} system
 * @param {Community} community
 * @param {Traffic} traffic
 * @returns {Promise<Driver>}
 */
export async function peerLinkDriver({ client }, { url, tokens }, traffic) {
  resolvePackageTo(pathToFileURL(join(client, "src/index.js")).href);
  const { HttpApi, transports } = await import("./counted-client.js");
  const { version } = JSON.parse(readFileSync(join(client, "package.json"), "utf8"));
  const hasModel = version !== CLIENT_WITHOUT_MODEL;
  const { openApp } = hasModel ? await import("./model-app.js") : await import("./plain-app.js");
  const fetch = lightFetch(CONNECTIONS_MAX);
  const directFetch = lightFetch(Infinity);
  return {
    name: hasModel ? "model" : "plain calls",
    open(member, screen) {
      const token = tokens[member.index];
      transports.set(token, { fetch: traffic.fetchOf(member.index, fetch), WebSocket: traffic.webSocketOf(member.index) });
      return openApp({ url, token, member, screen, onError: (error) => traffic.noteError(error) });
    },
    async postDirectly({ index, viewed }, text) {
      const http = new HttpApi({ url, token: tokens[index], fetch: directFetch });
      return (await http.send(viewed, text)).id;
    },
  };
}

/**
 * Makes later imports of the package `peerlink` load counted-client.js, which itself gets the real client.
 * @param {string} client the URL of its entry point
 */
function resolvePackageTo(client) {
  registerHooks({
    resolve(specifier, context, next) {
      if (specifier !== "peerlink") return next(specifier, context);
      return next(context.parentURL === COUNTED_CLIENT ? client : COUNTED_CLIENT, context);
    },
  });
}
