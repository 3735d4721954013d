// The entry point of tests-integration/benchmarks/chat. docs/benchmarks.md describes the method.
import { readFileSync } from "node:fs";
import { parseOptions, USAGE } from "./options.js";
import { run, serversOf } from "./run.js";
import { table } from "./table.js";

/** @import { Options, Result } from "./types.js" */

const SPARE_DESCRIPTORS = 2000;

/**
 * Finds what is missing before the first run, instead of minutes later.
 * @param {Options} options
 */
async function check({ candidates, load }) {
  for (const name of ["ws", "@nats-io/jetstream"]) {
    await import(name).catch(() => {
      throw new Error(`the npm package ${name} is missing; run npm ci in tests-integration/js`);
    });
  }
  const limit = Number(/^Max open files +(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8"))?.[1]);
  if (limit < load.users + SPARE_DESCRIPTORS) {
    throw new Error(`${load.users} users need ${load.users + SPARE_DESCRIPTORS} file descriptors, but the limit is ${limit}`);
  }
  for (const candidate of candidates) await serversOf(candidate).check();
}

/**
 * Returns true if every run completed.
 * @param {Options} options
 */
async function compare(options) {
  const interruption = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => interruption.abort(new Error("interrupted")));
  /** @type {Result[]} */
  const results = [];
  for (let round = 1; round <= options.rounds; round++) {
    for (const candidate of options.candidates) {
      console.error(`round ${round} of ${options.rounds}: ${candidate.name}`);
      const result = await run(candidate, round, options, interruption.signal);
      interruption.signal.throwIfAborted();
      results.push(result);
      console.log(JSON.stringify(result));
    }
  }
  console.log(`\n${table(options.candidates.map(({ name }) => name), results)}`);
  return results.every((result) => !result.error);
}

/** @type {Options | undefined} */
let options;
try {
  options = parseOptions(process.argv.slice(2));
  if (options) {
    await check(options);
    process.exitCode = (await compare(options)) ? 0 : 1;
  } else {
    console.log(USAGE);
  }
} catch (error) {
  console.error(`error: ${/** @type {Error} */ (error).message}`);
  process.exitCode = options ? 1 : 2;
}
