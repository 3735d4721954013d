// One run: new servers in a temporary directory, a load generator for the rehearsal, and another for the measured users.
import { fork } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ejabberdServers } from "./servers/ejabberd.js";
import { natsServers } from "./servers/nats.js";
import { peerLinkServers } from "./servers/peerlink.js";
import { requireFreePorts, requireLoopback } from "./servers/ports.js";
import { Processes } from "./servers/processes.js";

/** @import { Candidate, Options, Plan, Result, Servers } from "./types.js" */

/** The time for the logins and the failover, beyond the phases of fixed length. */
const SPARE_SECONDS = 300;

/**
 * @param {Candidate} candidate
 * @returns {Servers}
 */
export function serversOf(candidate) {
  if (candidate.system === "peerlink") return peerLinkServers(candidate);
  return candidate.system === "ejabberd" ? ejabberdServers(candidate.root, candidate.postgres) : natsServers();
}

/**
 * If the run fails, its result has the field `error` and the figures of the completed phases.
 * @param {Candidate} candidate
 * @param {number} round
 * @param {Options} options
 * @param {AbortSignal} signal
 */
export async function run(candidate, round, { load, basePort, logs }, signal) {
  await requireFreePorts(basePort);
  /** @type {Result} */
  const result = { candidate: candidate.name, round, system: candidate.system, users: load.users, rate: load.rate, duration_s: load.duration };
  const directory = mkdtempSync(join(tmpdir(), "peerlink-chat-"));
  // PostgreSQL may run as another user. Files with secrets are readable only by their owners.
  chmodSync(directory, 0o711);
  const site = { directory, basePort, accounts: load.rehearse ? 2 * load.users : load.users, secret: randomBytes(32).toString("hex") };
  const processes = new Processes(directory, signal);
  try {
    const { version, nodes } = await serversOf(candidate).start(site, processes);
    result.version = version;
    await requireLoopback(nodes.flatMap(({ server, database }) => (database ? [server, database] : [server])));
    if (load.rehearse) {
      result.rehearsal = { duration_s: load.rehearse };
      await generate({ candidate, load: { ...load, duration: load.rehearse }, site, nodes, isRehearsal: true }, result.rehearsal, signal);
    }
    await generate({ candidate, load, site, nodes, isRehearsal: false }, result, signal);
  } catch (error) {
    result.error = /** @type {Error} */ (error).message;
  } finally {
    await processes.stop();
    try {
      if (logs) copyLogs(directory, join(logs, `${candidate.name}-${round}`));
    } finally {
      rmSync(directory, { recursive: true, maxRetries: 5 });
    }
  }
  return result;
}

/**
 * Runs the load generator, and adds its figures to the result as they arrive.
 * @param {Plan} plan
 * @param {Result} result
 * @param {AbortSignal} signal
 */
async function generate(plan, result, signal) {
  const { settle, idle, warmup, duration } = plan.load;
  const limit = settle + idle + warmup + duration + SPARE_SECONDS;
  const file = join(plan.site.directory, "plan.json");
  writeFileSync(file, JSON.stringify(plan), { mode: 0o600 });
  const generator = fork(new URL("generator/main.js", import.meta.url), [file], {
    execArgv: ["--max-old-space-size=4096", "--max-semi-space-size=32"],
    timeout: limit * 1000,
    killSignal: "SIGKILL",
    signal,
  });
  generator.on("message", (figures) => {
    Object.assign(result, figures);
    console.error(`  ${plan.isRehearsal ? "rehearsal: " : ""}${JSON.stringify(figures)}`);
  });
  const [status, killedBy] = await once(generator, "close");
  if (generator.killed) throw new Error(`the run did not end within ${limit} s`);
  if (status !== 0) throw new Error(`the load generator ended with ${killedBy ?? `status ${status}`}`);
}

/**
 * @param {string} from
 * @param {string} to
 */
export function copyLogs(from, to) {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from).filter((each) => each.endsWith(".log"))) copyFileSync(join(from, name), join(to, name));
}
