import { isCancellation } from "./cancellations.js";
import { isTransient, PeerLinkError, reasonOf } from "./errors.js";
import { refusalOf } from "./handlers.js";
import { awaitLease } from "./leasing.js";
import { LimitRefusals } from "./limit-refusals.js";
import { fromJson } from "./messages.js";
import { isPrintable, positive } from "./options.js";
import { OrderKeys } from "./order-keys.js";
import { backoff, sleep, until } from "./time.js";
import { reportUnknown } from "./unknown-options.js";

/** @import { Content, Replier, SendOptions, Sent } from "./messages.js" */
/** @import { Extension, Lease, LeasedJob } from "./leasing.js" */

/**
 * @typedef {object} JobControls
 * @property {number} attempt starts at 1
 * @property {number} maxAttempts
 * @property {string} [orderKey]
 * @property {AbortSignal} signal aborts when the handler should stop: after a cancellation, a lost lease, the time limit or `close`
 * @property {(reason: string) => void} reject makes the job a dead letter once the handler ends
 * @property {(delayMs: number, reason?: string) => void} retryAfter releases the job with this delay once the handler ends
 * @property {() => void} returnToQueue makes the job available again once the handler ends, without counting the attempt
 * @property {(content: string | Uint8Array, options?: SendOptions) => Promise<Sent>} reply
 */

/** @typedef {Content & JobControls} Job */
/** @typedef {(job: Job) => unknown} JobHandler */

/**
 * @typedef {object} WorkOptions
 * @property {number} [concurrency]
 * @property {number} [timeLimitMs]
 * @property {string} [instance] tells replicas of one peer apart in a job's attempts; up to 64 characters
 */

/**
 * @typedef {object} WorkerHost
 * @property {import("./http.js").HttpApi} http
 * @property {import("./cancellations.js").Cancellations} cancellations
 * @property {Replier} reply
 * @property {import("./replies.js").Replies} replies
 * @property {(error: PeerLinkError) => void} report
 * @property {(worker: Worker) => () => void} register returns a function that unregisters the worker
 */

const WAIT_MS = 20_000;
const CALL_TIMEOUT_MS = 10_000;
const RETURN_TIMEOUT_MS = 2_000;
const DELAY_MAX_MS = 86_400_000;
const INSTANCE_CHARACTERS_MAX = 64;

/** Leases jobs for its free slots, extends their leases while they run, and settles them. */
export class Worker {
  #host;
  #path;
  #handler;
  #concurrency;
  #timeLimitMs;
  #instance;
  #unregister;
  #running = 0;
  #keys = new OrderKeys();
  #leasing = true;
  #slotFreed = () => {};
  /** Aborts when the worker takes no more jobs. */
  #stopped = new AbortController();
  /** Aborts when the worker no longer waits for its running jobs. */
  #abandoned = new AbortController();
  /** @type {Set<() => void>} for each job without a result, a function that aborts it and returns it to the queue */
  #unsettled = new Set();

  /**
   * @param {WorkerHost} host
   * @param {string} path the queue's path in the HTTP API
   * @param {JobHandler} handler
   * @param {WorkOptions} options
   */
  constructor(host, path, handler, { concurrency = 1, timeLimitMs, instance = "", ...unknown }) {
    reportUnknown("work", unknown);
    this.#host = host;
    this.#path = path;
    this.#handler = handler;
    this.#concurrency = positive("concurrency", concurrency, 1_000);
    this.#timeLimitMs = timeLimitMs === undefined ? undefined : positive("timeLimitMs", timeLimitMs);
    if (!isPrintable(instance) || [...instance].length > INSTANCE_CHARACTERS_MAX) {
      throw new RangeError(`instance must be a string of at most ${INSTANCE_CHARACTERS_MAX} characters without control characters`);
    }
    this.#instance = instance || undefined;
    this.#stopped.signal.addEventListener("abort", () => this.#keys.endWaits());
    this.#unregister = host.register(this);
    void this.#run();
  }

  /** True after `close`, and after an error that retrying cannot fix, which `onError` gets. */
  get stopped() {
    return this.#stopped.signal.aborted;
  }

  /**
   * Takes no more jobs, and waits until the running ones are settled. After the timeout, it aborts them and returns them to the queue
   * without using up an attempt. Do not await it inside the handler.
   * @param {{timeoutMs?: number}} [options]
   */
  async close({ timeoutMs = 10_000, ...unknown } = {}) {
    reportUnknown("close", unknown);
    this.#stopped.abort();
    this.#slotFreed();
    await until(() => !this.#leasing && this.#running === 0, performance.now() + timeoutMs);
    for (const giveBack of this.#unsettled) giveBack();
    await until(() => this.#unsettled.size === 0, performance.now() + RETURN_TIMEOUT_MS);
    this.#abandoned.abort();
    this.#unregister();
  }

  async #run() {
    try {
      while (!this.stopped) {
        if (this.#running < this.#concurrency && this.#keys.waiting < this.#concurrency) await this.#leaseNext();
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
    const onExtended = this.#onExtended.bind(this);
    const max = this.#concurrency - this.#running;
    const options = { headers, max, instance: this.#instance, waitMs: WAIT_MS, graceMs: CALL_TIMEOUT_MS, signal, onExtended };
    let lease;
    try {
      lease = await this.#repeat(() => awaitLease(this.#host.http, `${this.#path}/leases`, options), signal);
    } catch (error) {
      if (!this.stopped) throw error;
      // The router may have granted the lease just before the call was aborted. The same key finds it.
      lease = await this.#host.http.request("POST", `${this.#path}/leases`, { headers, signal: this.#abandoned.signal });
    }
    if (lease.jobs.length === 0) return;
    if (this.stopped) await this.#call(`/${lease.lease}/return`, { json: { jobs: lease.jobs.map((/** @type {LeasedJob} */ job) => job.id) } });
    else void this.#hold(lease);
  }

  /** @param {Extension} extension */
  #onExtended({ cancelled = [] }) {
    for (const id of cancelled) this.#host.cancellations.record(id);
  }

  /** @param {Lease} lease */
  async #hold(lease) {
    const settled = new AbortController();
    /** @type {AbortController[]} */
    const stops = lease.jobs.map(() => new AbortController());
    const intervalMs = Math.ceil(lease.lease_ms / 3);
    const timeoutMs = Math.max(1_000, Math.min(intervalMs, CALL_TIMEOUT_MS));
    let renewedAt = performance.now();
    const extend = async () => {
      const sentAt = performance.now();
      try {
        this.#onExtended(await this.#call(`/${lease.lease}/extend`, { timeoutMs }, settled.signal));
        renewedAt = sentAt;
      } catch (error) {
        if (!settled.signal.aborted) for (const stop of stops) stop.abort(error);
        settled.abort();
      }
    };
    // After a pause of the process, only the routers know whether the lease still holds.
    const verify = async () => (performance.now() - renewedAt > 2 * intervalMs ? extend() : undefined);
    this.#running += lease.jobs.length;
    const jobs = stops.map((stop, index) => this.#runJob(lease, lease.jobs[index], stop, verify));
    void Promise.all(jobs).then(() => settled.abort());
    for (await sleep(intervalMs, settled.signal); !settled.signal.aborted; await sleep(intervalMs, settled.signal)) await extend();
  }

  /**
   * Resolves once the job is settled, which can be before its handler ends.
   * @param {Lease} lease
   * @param {LeasedJob} json
   * @param {AbortController} stop behind the job's signal
   * @param {() => Promise<void>} verify aborts the signal if the lease has ended
   */
  async #runJob(lease, json, stop, verify) {
    /** @typedef {{action: string, reason?: string, delay?: string}} Result */
    /** @type {Result | undefined} */
    let result;
    const { signal } = stop;
    const requireLease = async () => {
      await verify();
      signal.throwIfAborted();
    };
    /** @type {JobControls} */
    const controls = {
      attempt: json.attempt,
      maxAttempts: lease.max_attempts,
      orderKey: json.order_key,
      signal,
      reject: (reason) => void (result = { action: "reject", reason: reasonOf(reason) }),
      retryAfter: (delayMs, reason = "") => {
        const delay = `${delayMs === 0 ? 0 : positive("delayMs", Math.ceil(delayMs), DELAY_MAX_MS)}ms`;
        result = { action: "release", reason: reasonOf(reason), delay };
      },
      returnToQueue: () => void (result = { action: "return" }),
      reply: async (content, options) => {
        await requireLease();
        return this.#host.reply(job, content, options);
      },
    };
    /** @type {Job} */
    const job = Object.assign(fromJson(json), controls);
    /** @type {(chosen: Result) => void} */
    let finish = () => {};
    /** @type {Promise<Result>} */
    const finished = new Promise((resolve) => (finish = resolve));
    const giveBack = () => {
      finish({ action: "return" });
      stop.abort(new PeerLinkError("CLOSED", "the worker is closed", { hint: "start a new worker" }));
    };
    const timeOut = () => {
      const reason = `the job exceeded its time limit of ${this.#timeLimitMs} ms`;
      finish({ action: "release", reason });
      stop.abort(new PeerLinkError("TIMEOUT", reason, { hint: "raise the worker's time limit, or split the job" }));
    };
    this.#unsettled.add(giveBack);
    const endWatch = this.#host.cancellations.watch(job.id, stop);
    // Equivalent spellings are one key.
    const key = json.order_key?.replace(/\uFE0E|\uFE0F/g, "").normalize();
    let hasSlot = true;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer;
    const start = async () => {
      if (key && !this.#keys.take(key)) {
        // The job leaves its slot to other keys, and later inherits the slot of the handler that holds its key.
        this.#running--;
        hasSlot = await this.#keys.wait(key, signal);
        if (hasSlot) await verify();
        if (this.stopped || signal.aborted) return { action: "return" };
      }
      if (this.#timeLimitMs !== undefined) timer = setTimeout(timeOut, this.#timeLimitMs);
      return this.#handle(job, requireLease);
    };
    const handled = start().then((failure) => finish(result ?? failure ?? { action: "confirm" }));

    const { action, ...details } = await finished;
    clearTimeout(timer);
    endWatch();
    try {
      await this.#call(`/${lease.lease}/${action}`, { json: { jobs: [job.id], ...details } });
    } catch (error) {
      this.#host.report(/** @type {PeerLinkError} */ (error));
    }
    this.#unsettled.delete(giveBack);
    void handled.then(() => {
      if (hasSlot && !(key && this.#keys.pass(key))) this.#running--;
      this.#slotFreed();
    });
  }

  /**
   * Calls the handler unless the job is already cancelled, and returns the result that its exception implies.
   * @param {Job} job
   * @param {() => Promise<void>} verify throws if the job is aborted
   */
  async #handle(job, verify) {
    if (job.signal.aborted) return { action: "return" };
    /** @type {import("./replies.js").Handling} */
    const handling = { message: job, verify, hasEnded: () => job.signal.aborted };
    try {
      const refusal = refusalOf(await this.#host.replies.during(handling, () => this.#handler(job)));
      if (!refusal) return undefined;
      this.#stopped.abort();
      this.#host.report(refusal);
      return { action: "return" };
    } catch (cause) {
      if (isCancellation(cause, job.signal)) return { action: "release", reason: "the job was cancelled" };
      this.#host.report(new PeerLinkError("HANDLER_FAILED", `the handler failed on ${job.id}`, { hint: "the handler's error is in cause", retryable: true, cause }));
      // The routers end a returned job as EXPIRED. A failed last attempt would make it a dead letter.
      return handling.expired ? { action: "return" } : { action: "release", reason: reasonOf(cause) };
    }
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
    const refusals = new LimitRefusals();
    for (let failures = 0; ; failures++) {
      try {
        return await call();
      } catch (error) {
        if (!isTransient(error)) throw error;
        if (error instanceof PeerLinkError && refusals.record(error)) this.#host.report(error);
        // After other errors, the next router may serve the call at once.
        const statedMs = Object(error).code === "RATE_LIMITED" ? Object(error).retryAfterMs : undefined;
        await sleep(statedMs ?? backoff(failures, 50, 1_000), signal);
      }
    }
  }
}
