// Three routers, started by their distribution's bin/cluster.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gcLogOption } from "../gc-log.js";
import { NODES, port } from "./ports.js";
import { execute, requireFile } from "./processes.js";

/** @import { PeerLinkCandidate, Servers } from "../types.js" */

export const CHECKOUT = fileURLToPath(new URL("../../../../..", import.meta.url));
export const CHECKOUT_DISTRIBUTION = join(CHECKOUT, "bin/target/dist");

/** All users share one address, so the limits per address are lifted. */
export const LIMITS = {
  PEERLINK_LIMITS_REGISTRATIONS_PER_SECOND: "0",
  PEERLINK_LIMITS_SESSIONS: "100000",
  PEERLINK_CONNECTIONS_PER_ADDRESS: "100000",
  PEERLINK_CONNECTIONS_UNATTACHED_PER_ADDRESS: "4000",
  PEERLINK_CONNECTIONS_UNATTACHED_PER_MINUTE: "1000000",
  PEERLINK_CONNECTIONS_NEW_PER_SECOND: "100000",
};

/**
 * @param {PeerLinkCandidate} candidate
 * @returns {Servers}
 */
export function peerLinkServers({ distribution, javaOptions = "", javaHome = process.env.JAVA_HOME, variables = {} }) {
  const options = `${process.env.PEERLINK_JAVA_OPTS ?? ""} ${javaOptions}`.trim();
  const java = javaHome ? join(javaHome, "bin/java") : "java";

  async function version() {
    const env = { ...process.env, JAVA_HOME: javaHome, PEERLINK_JAVA_OPTS: "" };
    const runtime = await execute(java, ["--version"]);
    const peerLink = await execute(join(distribution, "bin/peerlink"), ["--version"], { env });
    const assignments = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
    return [peerLink.split("\n")[0], runtime.split("\n")[0], options, ...assignments].filter(Boolean).join(", ");
  }

  return {
    async check() {
      // The checkout's start script builds the distribution if it is missing or out of date.
      if (distribution === CHECKOUT_DISTRIBUTION) await execute(join(CHECKOUT, "bin/peerlink"), ["--version"], { timeout: 0 });
      for (const file of ["bin/cluster", "lib", "client/js/src/index.js"]) requireFile(join(distribution, file), "name a PeerLink distribution");
      await version();
    },

    async start(site, processes) {
      const { directory } = site;
      const secretFile = join(directory, "secret");
      writeFileSync(secretFile, site.secret, { mode: 0o600 });
      const env = {
        ...process.env,
        ...LIMITS,
        ...variables,
        JAVA_HOME: javaHome,
        XDG_DATA_HOME: join(directory, "xdg"),
        PEERLINK_JAVA_OPTS: `${options} ${gcLogOption(directory)}`,
        PEERLINK_ACCESS_ISSUERS: `[{ name = app, iss = app, audience = peerlink, algorithms = [HS256], scopes = [send, receive, manage], secret-file = "${secretFile}" }]`,
      };
      const cluster = (/** @type {string[]} */ ...args) =>
        execute(join(distribution, "bin/cluster"), [...args, "--dir", directory, "--base-port", String(site.basePort)], { env, timeout: 0 });

      // bin/cluster kills a pid only if it still belongs to the router.
      for (const node of NODES) processes.onStop(() => cluster("kill", String(node)));
      await cluster("start");
      for (const node of NODES) {
        await processes.waitFor(`router ${node}`, async () => (await fetch(`http://127.0.0.1:${port(site, "metrics", node)}/readyz`)).ok);
      }
      const nodes = NODES.map((node) => ({ server: Number(readFileSync(join(directory, `n${node}.pid`), "utf8")) }));
      return { version: await version(), nodes };
    },
  };
}
