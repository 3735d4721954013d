// The command line.
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { CHECKOUT, CHECKOUT_DISTRIBUTION } from "../chat/servers/peerlink.js";
import { ACTIVE_CHANNELS, MEMBERS_MIN } from "./members.js";
import { BURST_MEMBERS_MIN } from "./push-burst.js";

/** @import { Options } from "./types.js" */

export const USAGE = `usage: tests-integration/benchmarks/community [OPTION...]

A community's members have the chat app open on one server on loopback. They post, reply, react and edit, and then idle.
Prints one JSON line, and exits with 1 if the run did not complete. Needs Linux. Run nothing else on the machine.

The system (default: this checkout's router, client and app):
  --distribution DIR    the router of the distribution in DIR, with this checkout's JavaScript client
  --release DIR         the router and the JavaScript client of the distribution in DIR
  --synapse PYTHON      Synapse with PostgreSQL; PYTHON is an interpreter that can import Synapse
  --postgres DIR        PostgreSQL's programs (default: the newest /usr/lib/postgresql/*/bin)

The load:
  --members N           members online (default: 300)
  --rate N              events per second, of all members together (default: 2)
  --warmup SECONDS      unmeasured events (default: 40)
  --duration SECONDS    measured events (default: 60)
  --idle SECONDS        measured time without events (default: 60); use 600 to include slow timers
  --wide-member N       one of the members is in N channels
  --restart             finally restart the router under the open apps
  --subscribed          every member has a push subscription, at a service on loopback
  --push-burst          instead of opening apps, mention every member at once, and time the pushes

Other options:
  --base-port P         the first of 100 free ports (default: 29300)
  --logs DIR            keep the server's logs in DIR

The router inherits the environment, such as JAVA_HOME and PEERLINK_JAVA_OPTS.

Example:
  tests-integration/benchmarks/community --members 3000 --wide-member 300 --restart`;

/**
 * Returns undefined for --help.
 * @param {string[]} args
 * @returns {Options | undefined}
 */
export function parseOptions(args) {
  const { values } = parseArgs({
    args,
    options: {
      distribution: { type: "string" },
      release: { type: "string" },
      synapse: { type: "string" },
      postgres: { type: "string" },
      members: { type: "string", default: "300" },
      rate: { type: "string", default: "2" },
      warmup: { type: "string", default: "40" },
      duration: { type: "string", default: "60" },
      idle: { type: "string", default: "60" },
      "wide-member": { type: "string" },
      restart: { type: "boolean", default: false },
      subscribed: { type: "boolean", default: false },
      "push-burst": { type: "boolean", default: false },
      "base-port": { type: "string", default: "29300" },
      logs: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  if (values.help) return undefined;

  /** @type {(name: keyof typeof values, min: number, max: number) => number} */
  const integer = (name, min, max) => {
    const value = /^\d+$/.test(String(values[name])) ? Number(values[name]) : NaN;
    if (!(value >= min && value <= max)) throw new Error(`--${name} must be a number from ${min} to ${max}, not ${values[name]}`);
    return value;
  };
  const subscribed = values.subscribed || values["push-burst"];
  if ((values.restart || subscribed) && values.synapse) throw new Error("--restart, --subscribed and --push-burst work only with PeerLink");
  return {
    system: systemOf(values),
    load: {
      members: integer("members", values["push-burst"] ? BURST_MEMBERS_MIN : MEMBERS_MIN, 100_000),
      rate: integer("rate", 1, 1000),
      warmup: integer("warmup", 0, 3600),
      duration: integer("duration", 1, 3600),
      idle: integer("idle", 1, 3600),
      wideMember: values["wide-member"] === undefined ? undefined : integer("wide-member", ACTIVE_CHANNELS.length, 1000),
      restart: values.restart,
      subscribed,
      pushBurst: values["push-burst"],
    },
    basePort: integer("base-port", 1024, 65_400),
    logs: values.logs,
  };
}

/**
 * @param {{distribution?: string, release?: string, synapse?: string, postgres?: string}} values
 * @returns {Options["system"]}
 */
function systemOf({ distribution, release, synapse, postgres }) {
  if ([distribution, release, synapse].filter(Boolean).length > 1) throw new Error("pass only one of --distribution, --release and --synapse");
  if (synapse) return { name: "synapse", python: synapse, postgres: postgres && resolve(postgres) };
  return {
    name: "peerlink",
    distribution: resolve(release ?? distribution ?? CHECKOUT_DISTRIBUTION),
    client: join(resolve(release ?? CHECKOUT), "client/js"),
  };
}
