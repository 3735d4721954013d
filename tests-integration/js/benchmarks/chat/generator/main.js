// The load generator's process. Its argument is a file with the plan, and it sends the figures of each phase to its parent.
import { readFileSync } from "node:fs";
import { Phases } from "./phases.js";

/** @import { Clients, Plan } from "../types.js" */

/**
 * Loads only one system's client.
 * @param {Plan} plan
 * @returns {Promise<Clients>}
 */
async function clientsOf({ candidate, site }) {
  switch (candidate.system) {
    case "peerlink":
      return (await import("../clients/peerlink.js")).peerLinkClients(site, candidate.distribution);
    case "ejabberd":
      return (await import("../clients/ejabberd.js")).ejabberdClients(site, candidate.root);
    case "nats":
      return (await import("../clients/nats.js")).natsClients(site);
  }
}

process.on("disconnect", () => process.exit(1));

/** @type {Plan} */
const plan = JSON.parse(readFileSync(process.argv[2], "utf8"));
const clients = await clientsOf(plan);
let reported = Promise.resolve();
await new Phases(plan, clients, await clients.victim()).run((figures) => {
  reported = new Promise((resolve) => process.send?.(figures, () => resolve()));
});
await reported;
// The users' connections would keep the process alive.
process.exit(0);
