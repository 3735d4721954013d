import { isTransient, PeerLinkError, reasonOf } from "./errors.js";
import { awaitLease } from "./leasing.js";
import { fromJson } from "./messages.js";
import { positive } from "./options.js";
import { backoff, sleep, until } from "./time.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Content, Replier, SendOptions, Sent, Wire } from "./messages.js" */

/**
 * @typedef {object} JobControls
 * @property {number} attempt starts at 1
 * @property {number} maxAttempts
 * @property {AbortSignal} signal aborts if the lease is lost or abandoned, so that another worker may get the job
 * @property {(reason: string) => void} reject makes the job a dead letter once the handler ends
 * @property {(delayMs: number, reason?: string) => void} retryAfter releases the job with this delay once the handler ends
 * @property {(content: string | Uint8Array, options?: SendOptions) => Promise<Sent>} reply
 */

/** @typedef {Content & JobControls} Job */
/** @typedef {(job: Job) => unknown} JobHandler */
/** @typedef {{concurrency?: number}} WorkOptions */

/**
 * @typedef {object} WorkerHost
 * @property {import("./http.js").HttpApi} http
 * @property {Replier} reply
 * @property {(error: PeerLinkError) => void} report
 * @property {(worker: Worker) => () => void} register returns a function that unregisters the worker
 */

const WAIT_MS = 20_000;
const CALL_TIMEOUT_MS = 10_000;
const DELAY_MAX_MS = 86_400_000;

/** Leases jobs for its free slots, extends their leases while they run, and settles them. */
export class Worker {
  #host;
  #path;
  #handler;
  #concurrency;
  #unregister;
  #running = 0;
  #leasing = true;
  #slotFreed = () => {};
  /** Aborts when the worker takes no more jobs. */
  #stopped = new AbortController();
  /** Aborts when the worker no longer waits for its running jobs. */
  #abandoned = new AbortController();
  /** @type {Set<AbortController>} one for each lease with running jobs */
  #leases = new Set();

  /**
   * @param {WorkerHost} host
   * @param {string} path the queue's path in the HTTP API
   * @param {JobHandler} handler
   * @param {WorkOptions} options
   */
  constructor(host, path, handler, { concurrency = 1, ...unknown }) {
    reportUnknown("work", unknown);
    this.#host = host;
    this.#path = path;
    this.#handler = handler;
    this.#concurrency = positive("concurrency", concurrency, 1_000);
    this.#unregister = host.register(this);
    void this.#run();
  }

  /** True after `close`, and after an error that retrying cannot fix, which `onError` gets. */
  get stopped() {
    return this.#stopped.signal.aborted;
  }

  /**
   * Takes no more jobs, and waits until the running ones are settled. Do not await it inside the handler.
   * @param {{timeoutMs?: number}} [options]
   */
  async close({ timeoutMs = 10_000, ...unknown } = {}) {
    reportUnknown("close", unknown);
    this.#stopped.abort();
    this.#slotFreed();
    await until(() => !this.#leasing && this.#running === 0, performance.now() + timeoutMs);
    this.#abandoned.abort();
    for (const lease of this.#leases) lease.abort(new PeerLinkError("CLOSED", "the worker is closed"));
    this.#unregister();
  }

  async #run() {
    try {
      while (!this.stopped) {
        if (this.#running < this.#concurrency) await this.#leaseNext();
        else await new Promise((resolve) => (this.#slotFreed = () => resolve(undefined)));
      }
    } catch (error) {
      if (!this.stopped) this.#host.report(/** @type {PeerLinkError} */ (error));
      this.#stopped.abort();
    }
    this.#leasing = false;
  }

  async #leaseNext() {
    const headers = { "Idempotency-Key": crypto.getRandomValues(new Uint32Array(4)).join("-") };
    const { signal } = this.#stopped;
    const options = { headers, max: this.#concurrency - this.#running, waitMs: WAIT_MS, graceMs: CALL_TIMEOUT_MS, signal };
    let lease;
    try {
      lease = await this.#repeat(() => awaitLease(this.#host.http, `${this.#path}/leases`, options), signal);
    } catch (error) {
      if (!this.stopped) throw error;
      // The router may have granted the lease just before the call was aborted. The same key finds it.
      lease = await this.#host.http.request("POST", `${this.#path}/leases`, { headers, signal: this.#abandoned.signal });
    }
    if (lease.jobs.length === 0) return;
    if (this.stopped) await this.#call(`/${lease.lease}/return`, { json: { jobs: lease.jobs.map((/** @type {Wire} */ job) => job.id) } });
    else void this.#hold(lease);
  }

  /** @param {Wire} lease */
  async #hold(lease) {
    const [lost, settled] = [new AbortController(), new AbortController()];
    this.#leases.add(lost);
    lost.signal.addEventListener("abort", () => settled.abort());
    this.#extend(lease, settled.signal).catch((error) => settled.signal.aborted || lost.abort(error));
    this.#running += lease.jobs.length;
    await Promise.all(lease.jobs.map((/** @type {Wire} */ job) => this.#runJob(lease, job, lost.signal)));
    this.#leases.delete(lost);
    settled.abort();
  }

  /**
   * @param {Wire} lease
   * @param {AbortSignal} signal
   */
  async #extend(lease, signal) {
    const intervalMs = Math.ceil(lease.lease_ms / 3);
    const timeoutMs = Math.max(1_000, Math.min(intervalMs, CALL_TIMEOUT_MS));
    for (await sleep(intervalMs, signal); !signal.aborted; await sleep(intervalMs, signal)) {
      await this.#call(`/${lease.lease}/extend`, { timeoutMs }, signal);
    }
  }

  /**
   * @param {Wire} lease
   * @param {Wire} json
   * @param {AbortSignal} signal
   */
  async #runJob(lease, json, signal) {
    /** @type {{action: string, reason?: string, delay?: string} | undefined} */
    let result;
    /** @type {JobControls} */
    const controls = {
      attempt: json.attempt,
      maxAttempts: lease.max_attempts,
      signal,
      reject: (reason) => void (result = { action: "reject", reason: reasonOf(reason) }),
      retryAfter: (delayMs, reason = "") => {
        const delay = `${delayMs === 0 ? 0 : positive("delayMs", Math.ceil(delayMs), DELAY_MAX_MS)}ms`;
        result = { action: "release", reason: reasonOf(reason), delay };
      },
      reply: (content, options) => this.#host.reply(job, content, options),
    };
    /** @type {Job} */
    const job = Object.assign(fromJson(json), controls);
    try {
      await this.#handler(job);
    } catch (cause) {
      result ??= { action: "release", reason: reasonOf(cause) };
      this.#host.report(new PeerLinkError("HANDLER_FAILED", `the handler failed on ${job.id}`, { retryable: true, cause }));
    }
    const { action, ...details } = result ?? { action: "confirm" };
    try {
      await this.#call(`/${lease.lease}/${action}`, { json: { jobs: [job.id], ...details } });
    } catch (error) {
      this.#host.report(/** @type {PeerLinkError} */ (error));
    }
    this.#running--;
    this.#slotFreed();
  }

  /**
   * @param {string} subpath
   * @param {import("./http.js").RequestOptions} options
   */
  #call(subpath, options, signal = this.#abandoned.signal) {
    const path = `${this.#path}/leases${subpath}`;
    return this.#repeat(() => this.#host.http.request("POST", path, { timeoutMs: CALL_TIMEOUT_MS, ...options, signal }), signal);
  }

  /**
   * Repeats a call, which is always safe, until it succeeds, fails for good or is aborted.
   * @param {() => Promise<any>} call
   * @param {AbortSignal} signal
   */
  async #repeat(call, signal) {
    for (let failures = 0; ; failures++) {
      try {
        return await call();
      } catch (error) {
        if (!isTransient(error)) throw error;
      }
      await sleep(backoff(failures, 50, 1_000), signal);
    }
  }
}
