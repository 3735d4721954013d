// Starts programs, and ends only those that it started.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, closeSync, constants, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** @typedef {{env?: NodeJS.ProcessEnv, cwd?: string, uid?: number, gid?: number}} Context */

const START_LIMIT_MS = 120_000;

/**
 * Runs a program to its end, and returns its output.
 * @param {string} program
 * @param {string[]} args
 * @param {Context & {input?: string, timeout?: number, maxBuffer?: number}} options
 * @returns {Promise<string>}
 */
export function execute(program, args, { input, timeout = START_LIMIT_MS, ...context } = {}) {
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, { ...context, timeout }, (error, output, errors) => {
      if (!error) resolve(output.trim());
      else reject(new Error(error.code === "ENOENT" ? `the program ${program} is missing` : `${program} failed: ${errors.trim() || error.message}`));
    });
    // A program that exits without reading its input is reported above.
    child.stdin?.on("error", () => {}).end(input);
  });
}

/**
 * @param {string} path
 * @param {string} hint
 */
export function requireFile(path, hint) {
  try {
    accessSync(path, constants.R_OK);
  } catch {
    throw new Error(`${path} is missing; ${hint}`);
  }
}

/** The server processes of one run. */
export class Processes {
  #directory;
  #signal;
  /** @type {(() => Promise<unknown>)[]} */
  #stops = [];
  /** @type {Error | undefined} */
  #failure;

  /**
   * @param {string} directory for the logs
   * @param {AbortSignal} signal ends any waiting
   */
  constructor(directory, signal) {
    this.#directory = directory;
    this.#signal = signal;
  }

  /**
   * Starts a server that logs to NAME.log, and returns its pid.
   * @param {string} name
   * @param {string} program
   * @param {string[]} args
   * @param {Context & {stopSignal?: NodeJS.Signals}} options
   */
  async start(name, program, args, { stopSignal = "SIGKILL", ...context } = {}) {
    const log = join(this.#directory, `${name}.log`);
    const output = openSync(log, "a");
    const child = spawn(program, args, { ...context, stdio: ["ignore", output, output] });
    closeSync(output);
    await once(child, "spawn");
    const exited = once(child, "exit").then(() => {
      this.#failure ??= new Error(`${name} exited: ${readFileSync(log, "utf8").trim().split("\n").slice(-5).join("\n")}`);
    });
    this.onStop(() => {
      child.kill(stopSignal);
      return exited;
    });
    return Number(child.pid);
  }

  /** @param {() => Promise<unknown>} stop */
  onStop(stop) {
    this.#stops.push(stop);
  }

  /**
   * Waits for a condition, and fails as soon as a server has exited. An error in the condition counts as false.
   * @param {string} what
   * @param {() => Promise<unknown>} condition
   */
  async waitFor(what, condition) {
    const deadline = performance.now() + START_LIMIT_MS;
    while (!(await condition().catch(() => false))) {
      this.#signal.throwIfAborted();
      if (this.#failure) throw this.#failure;
      if (performance.now() > deadline) throw new Error(`timed out waiting for ${what}`);
      await sleep(300);
    }
  }

  async stop() {
    await Promise.allSettled(this.#stops.map((stop) => stop()));
  }
}
