// Reads the CPU time and the memory of the nodes from /proc. A node is its server and, if it has one, its database's processes.
import { readdirSync, readFileSync } from "node:fs";
import { round, sum } from "../statistics.js";

/** @import { NodeProcesses } from "../types.js" */

/**
 * CPU seconds, up to a moment or between two moments.
 * @typedef {object} Usage
 * @property {number} seconds elapsed time, on the clock of `performance.now`
 * @property {number[]} nodes
 * @property {number} servers of all nodes together
 * @property {number} jit the JVMs' compiler threads, which are part of `servers`
 * @property {number} gc the JVMs' collector threads, which are part of `servers`
 * @property {number} generator
 * @property {number} machine
 */

const TICKS_PER_SECOND = 100;
const JIT_THREAD = /^C[12] Compiler/;
const GC_THREAD = /^(GC Thread|G1 |VM Thread|Z[A-Z]|Shenandoah)/;

export class Meter {
  #nodes;
  #isJvm;
  /** Processes and threads that have ended keep their last readings. */
  #readings = { servers: new Readings(), jit: new Readings(), gc: new Readings() };

  /**
   * @param {NodeProcesses[]} nodes
   * @param {boolean} isJvm
   */
  constructor(nodes, isJvm) {
    this.#nodes = nodes;
    this.#isJvm = isJvm;
  }

  /** @returns {Usage} */
  sample() {
    const { servers, jit, gc } = this.#readings;
    const nodes = this.#nodes.map(({ server, database }) => {
      if (this.#isJvm) this.#sampleThreads(server);
      return servers.update(`/proc/${server}`) + sum(family(database).map((pid) => cpuSeconds(`/proc/${pid}`, true)));
    });
    const [user, nice, system, , , irq, softirq, steal] = read("/proc/stat").split(/\s+/).slice(1, 9).map(Number);
    return {
      seconds: performance.now() / 1000,
      nodes,
      servers: sum(nodes),
      jit: jit.total(),
      gc: gc.total(),
      generator: cpuSeconds("/proc/self"),
      machine: (user + nice + system + irq + softirq + steal) / TICKS_PER_SECOND,
    };
  }

  /**
   * @param {Usage} from
   * @returns {Usage}
   */
  since(from) {
    const to = this.sample();
    return {
      seconds: to.seconds - from.seconds,
      nodes: to.nodes.map((seconds, node) => seconds - from.nodes[node]),
      servers: to.servers - from.servers,
      jit: to.jit - from.jit,
      gc: to.gc - from.gc,
      generator: to.generator - from.generator,
      machine: to.machine - from.machine,
    };
  }

  /** Returns each node's resident MiB. A database's processes share memory, so each counts with its proportional share. */
  memory() {
    return this.#nodes.map(({ server, database }) => {
      const shares = family(database).map((pid) => kib(`/proc/${pid}/smaps_rollup`, "Pss"));
      return round((kib(`/proc/${server}/status`, "VmRSS") + sum(shares)) / 1024);
    });
  }

  /** @param {number} pid */
  #sampleThreads(pid) {
    for (const id of list(`/proc/${pid}/task`)) {
      const thread = `/proc/${pid}/task/${id}`;
      const name = read(`${thread}/comm`);
      if (JIT_THREAD.test(name)) this.#readings.jit.update(thread);
      else if (GC_THREAD.test(name)) this.#readings.gc.update(thread);
    }
  }
}

/** The highest CPU time seen for each of some processes or threads. */
class Readings {
  /** @type {Map<string, number>} */
  #seconds = new Map();

  /** @param {string} task a directory in /proc */
  update(task) {
    const seconds = Math.max(this.#seconds.get(task) ?? 0, cpuSeconds(task));
    this.#seconds.set(task, seconds);
    return seconds;
  }

  total() {
    return sum([...this.#seconds.values()]);
  }
}

/**
 * Returns a process and its children.
 * @param {number | undefined} pid
 */
function family(pid) {
  if (pid === undefined) return [];
  return [pid, ...list("/proc").map(Number).filter((other) => other > 0 && Number(stat(`/proc/${other}`)[1]) === pid)];
}

/** @param {string} task a directory in /proc */
function cpuSeconds(task, withEndedChildren = false) {
  return sum(stat(task).slice(11, withEndedChildren ? 15 : 13).map(Number)) / TICKS_PER_SECOND;
}

/**
 * Returns the fields that follow the name, which may contain spaces.
 * @param {string} task a directory in /proc
 */
function stat(task) {
  const text = read(`${task}/stat`);
  return text.slice(text.lastIndexOf(")") + 2).split(" ");
}

/**
 * @param {string} file
 * @param {string} field
 */
function kib(file, field) {
  return Number(new RegExp(`^${field}:\\s+(\\d+)`, "m").exec(read(file))?.[1] ?? 0);
}

/**
 * Returns "" if the process has ended.
 * @param {string} file
 */
function read(file) {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

/**
 * Returns no entries if the process has ended.
 * @param {string} directory
 */
function list(directory) {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}
