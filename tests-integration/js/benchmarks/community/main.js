// The entry point of tests-integration/benchmarks/community. docs/performance.md describes the method.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CHECKOUT } from "../chat/servers/peerlink.js";
import { requireFile } from "../chat/servers/processes.js";
import { parseOptions, USAGE } from "./options.js";
import { run } from "./run.js";

/** @import { Options } from "./types.js" */

const SPARE_DESCRIPTORS = 2000;

/**
 * Finds what the load generator lacks before a server starts.
 * @param {Options} options
 */
function check({ system, load }) {
  requireFile(join(CHECKOUT, "tests-integration/js/node_modules/ws"), "run npm ci in tests-integration/js");
  if (system.name === "peerlink") requireFile(join(CHECKOUT, "server/node_modules/@peerlink/ui"), "run npm ci in server");
  const needed = load.members + SPARE_DESCRIPTORS;
  const limit = Number(/^Max open files +(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8"))?.[1]);
  if (limit < needed) throw new Error(`${load.members} members need ${needed} file descriptors, but the limit is ${limit}`);
}

/**
 * Returns true if the run completed.
 * @param {Options} options
 */
async function measure(options) {
  const interruption = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => interruption.abort(new Error("interrupted")));
  const result = await run(options, interruption.signal);
  interruption.signal.throwIfAborted();
  console.log(JSON.stringify(result));
  return !result.error;
}

/** @type {Options | undefined} */
let options;
try {
  options = parseOptions(process.argv.slice(2));
  if (options) {
    check(options);
    process.exitCode = (await measure(options)) ? 0 : 1;
  } else {
    console.log(USAGE);
  }
} catch (error) {
  console.error(`error: ${/** @type {Error} */ (error).message}`);
  process.exitCode = options ? 1 : 2;
}
