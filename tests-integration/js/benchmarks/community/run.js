// One run: a new server in a temporary directory, and a load generator in a process of its own.
import { fork } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { copyLogs } from "../chat/run.js";
import { requireFreePorts, requireLoopback } from "../chat/servers/ports.js";
import { membersOf } from "./members.js";
import { pushBurst } from "./push-burst.js";
import { PeerLinkServer } from "./servers/peerlink.js";
import { PushService } from "./servers/push-service.js";
import { SynapseServer } from "./servers/synapse.js";

/** @import { Result } from "../chat/types.js" */
/** @import { GeneratorMessage, Options, Plan, Server } from "./types.js" */

/** The time for opening the apps, for backlogs and for the restart, beyond the phases of fixed length. */
const SPARE_SECONDS = 1200;
const PUSH_PORT_OFFSET = 99;

/**
 * If the run fails, its result has the field `error` and the figures of the completed phases.
 * @param {Options} options
 * @param {AbortSignal} signal
 */
export async function run({ system, load, basePort, logs }, signal) {
  const pushes = load.subscribed ? new PushService(basePort + PUSH_PORT_OFFSET) : undefined;
  /** @type {Server} */
  const server = system.name === "peerlink" ? new PeerLinkServer(system, pushes) : new SynapseServer(system);
  await server.check();
  await requireFreePorts(basePort);
  /** @type {Result} */
  const result = { system: system.name, members: load.members, rate: load.rate, duration_s: load.duration };
  const directory = mkdtempSync(join(tmpdir(), "peerlink-community-"));
  // PostgreSQL may run as another user. Files with secrets are readable only by their owners.
  chmodSync(directory, 0o711);
  const site = { directory, basePort, accounts: load.members, secret: randomBytes(32).toString("hex") };
  try {
    await pushes?.start();
    const community = await server.start(site, membersOf(load), signal);
    result.version = community.version;
    await requireLoopback(Object.values(community.node));
    if (pushes && load.pushBurst) Object.assign(result, await pushBurst(community, load, pushes));
    else await generate({ system, load, community }, { directory, server, result, signal });
    if (pushes) result.pushes = pushes.pushes;
  } catch (error) {
    result.error = /** @type {Error} */ (error).message;
  } finally {
    await server.stop();
    pushes?.stop();
    try {
      if (logs) copyLogs(directory, logs);
    } finally {
      rmSync(directory, { recursive: true, maxRetries: 5 });
    }
  }
  return result;
}

/**
 * Runs the load generator, adds its figures to the result as they arrive, and restarts the server when it asks.
 * @param {Plan} plan
 * @param {{directory: string, server: Server, result: Result, signal: AbortSignal}} context
 */
async function generate(plan, { directory, server, result, signal }) {
  const { warmup, duration, idle } = plan.load;
  const limit = warmup + duration + idle + SPARE_SECONDS;
  const file = join(directory, "plan.json");
  writeFileSync(file, JSON.stringify(plan), { mode: 0o600 });
  const generator = fork(new URL("generator/main.js", import.meta.url), [file], {
    // Without web storage, the app's model keeps its records in memory.
    execArgv: ["--max-old-space-size=8192", "--max-semi-space-size=64", "--no-experimental-webstorage"],
    timeout: limit * 1000,
    killSignal: "SIGKILL",
    signal,
  });

  /** @type {unknown} */
  let restartFailure;
  let restarting = Promise.resolve();
  async function restart() {
    try {
      await server.restart?.();
      if (generator.connected) generator.send({ readyAt: Date.now() });
    } catch (error) {
      restartFailure = error;
      generator.kill("SIGKILL");
    }
  }
  generator.on("message", (/** @type {GeneratorMessage} */ message) => {
    if ("restart" in message) {
      restarting = restart();
    } else {
      Object.assign(result, message.figures);
      console.error(`  ${JSON.stringify(message.figures)}`);
    }
  });

  // A server that is still starting would outlive the run.
  const [status, killedBy] = await once(generator, "close").finally(() => restarting);
  if (restartFailure) throw restartFailure;
  if (generator.killed) throw new Error(`the run did not end within ${limit} s`);
  if (status !== 0) throw new Error(`the load generator ended with ${killedBy ?? `status ${status}`}`);
}
