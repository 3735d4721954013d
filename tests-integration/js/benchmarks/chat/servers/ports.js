// The ports of a run, and what listens on them.
import { setTimeout as sleep } from "node:timers/promises";
import { execute } from "./processes.js";

/** @import { Site } from "../types.js" */

export const NODES = [1, 2, 3];

/** The offsets are those of bin/cluster, and one for PostgreSQL. */
const OFFSETS = { client: 0, cluster: 10, web: 20, database: 30, metrics: 80 };
const PORTS = 100;
/** The kernel needs a moment to close the thousands of sockets of a killed server. */
const RELEASE_SECONDS = 10;

/**
 * @param {Site} site
 * @param {keyof typeof OFFSETS} purpose
 * @param {number} node
 */
export const port = (site, purpose, node) => site.basePort + OFFSETS[purpose] + node;

/** Lists this machine's listening sockets. It knows the pids only of this user's, unless it runs as root. */
async function listeners() {
  const lines = (await execute("ss", ["--no-header", "--listening", "--tcp", "--udp", "--numeric", "--processes"])).split("\n");
  return lines.filter(Boolean).map((line) => {
    const address = line.split(/\s+/)[4];
    return { address, port: Number(address.split(":").at(-1)), pids: [...line.matchAll(/pid=(\d+)/g)].map((match) => Number(match[1])) };
  });
}

/** @param {number} number */
export const isListening = async (number) => (await listeners()).some((listener) => listener.port === number);

/** @param {number} basePort */
export async function requireFreePorts(basePort) {
  for (let waited = 0; ; waited++) {
    const taken = (await listeners()).find((listener) => listener.port >= basePort && listener.port < basePort + PORTS);
    if (!taken) return;
    if (waited === RELEASE_SECONDS) throw new Error(`port ${taken.port} is in use; choose another --base-port`);
    await sleep(1000);
  }
}

/** @param {number[]} pids */
export async function requireLoopback(pids) {
  for (const { address, pids: owners } of await listeners()) {
    if (owners.some((pid) => pids.includes(pid)) && !/^(127\.|\[::ffff:127\.|\[::1\])/.test(address)) {
      throw new Error(`a server listens on ${address}, which is not a loopback address`);
    }
  }
}
