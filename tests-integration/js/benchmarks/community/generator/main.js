// The load generator's process. Its argument is a file with the plan, and it sends its figures to its parent.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { peerLinkDriver } from "../apps/peerlink.js";
import { synapseDriver } from "../apps/synapse.js";
import { Phases } from "./phases.js";
import { Traffic } from "./traffic.js";

/** @import { GeneratorMessage, Plan } from "../types.js" */

/** @param {GeneratorMessage} message */
const tell = (message) => new Promise((resolve) => process.send?.(message, resolve));

/** Resolves to the time of the router's readiness, on the clock of `Date.now`. */
async function restartRouter() {
  const answer = once(process, "message");
  await tell({ restart: true });
  const [{ readyAt }] = await answer;
  return Number(readyAt);
}

process.on("disconnect", () => process.exit(1));

/** @type {Plan} */
const plan = JSON.parse(readFileSync(process.argv[2], "utf8"));
const { system, load, community } = plan;
const traffic = new Traffic(load.members);
const driver = system.name === "peerlink" ? await peerLinkDriver(system, community, traffic) : synapseDriver(community, traffic);
const phases = new Phases(plan, driver, traffic);

await tell({ figures: { driver: driver.name, open: await phases.open() } });
await tell({ figures: await phases.chatAndIdle() });
if (load.restart) await tell({ figures: { restart: await phases.restart(restartRouter) } });
await tell({ figures: phases.totals() });
process.exit(0);
