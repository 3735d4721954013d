import { longPoll } from "./long-poll.js";

/** @typedef {import("./results.js").StoredMessage & {attempt: number}} LeasedJob */
/** @typedef {{lease: string, lease_ms: number, max_attempts: number, jobs: LeasedJob[]}} Lease without jobs, the other fields are absent */
/** @typedef {{cancelled?: string[]}} Extension */

/** A router writes these fields before the jobs. */
const HEAD = /^\{"lease":"(\w+)","lease_ms":(\d+),/;

/**
 * Waits for a lease. On a slow link its jobs can take longer to arrive than the lease lasts, so it is extended meanwhile.
 * @param {import("./http.js").HttpApi} http
 * @param {string} path the path of the queue's leases
 * @param {{headers: Record<string, string>, max: number, waitMs: number, graceMs: number, signal: AbortSignal,
 *     instance?: string, onExtended: (extension: Extension) => void}} options
 * @returns {Promise<Lease>}
 */
export function awaitLease(http, path, { headers, max, waitMs, graceMs, signal, instance, onExtended }) {
  /** @type {{id: string, intervalMs: number, extendedAt: number} | undefined} */
  let arriving;
  const onProgress = (/** @type {string} */ text) => {
    const head = arriving ? null : HEAD.exec(text);
    if (head) arriving = { id: head[1], intervalMs: Number(head[2]) / 3, extendedAt: performance.now() };
    if (!arriving || performance.now() - arriving.extendedAt < arriving.intervalMs) return;
    arriving.extendedAt = performance.now();
    // The worker's own extension reports a lost lease.
    http.request("POST", `${path}/${arriving.id}/extend`, { timeoutMs: graceMs, signal }).then(onExtended, () => {});
  };
  const request = (/** @type {number} */ ms) =>
    http.request("POST", path, { headers, query: { max, instance, wait: `${ms}ms` }, timeoutMs: ms + graceMs, signal, onProgress });
  return longPoll(request, { waitMs, signal, isFinal: ({ jobs }) => jobs.length > 0 });
}
