// The routers' logs of their garbage collections.
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** ZGC puts a generation before the word "Pause". */
const PAUSE = /^\[(\d+)ms *] GC\(\d+\) (?:\w: )?Pause (\w+).* (\d+[.,]\d+)ms$/gm;

/**
 * Returns the JVM option that writes a log for each process. ZGC logs its pauses only under gc+phases.
 * @param {string} directory
 */
export const gcLogOption = (directory) => `-Xlog:gc,gc+phases:file=${join(directory, "gc-%p.log")}:timemillis:filecount=0`;

/**
 * Summarizes the pauses of these JVMs that overlap a window, whose times are in milliseconds since the Unix epoch.
 * @param {string} directory
 * @param {number[]} pids
 * @param {number} from
 * @param {number} until
 */
export function gcFigures(directory, pids, from, until) {
  const pauses = pids
    .flatMap((pid) => [...readFileSync(join(directory, `gc-${pid}.log`), "latin1").matchAll(PAUSE)])
    .map(([, end, kind, ms]) => ({ end: Number(end), kind, ms: Number(ms.replace(",", ".")) }))
    .filter(({ end, ms }) => end >= from && end - ms < until);
  return {
    gc_pauses: pauses.length,
    longest_gc_pause_ms: pauses.reduce((longest, { ms }) => Math.max(longest, ms), 0),
    full_collections: pauses.filter(({ kind }) => kind === "Full").length,
  };
}
