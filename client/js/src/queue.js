import { reportUnknown } from "./unknown-options.js";
import { Worker } from "./worker.js";

/** @import { JobHandler, WorkerHost, WorkOptions } from "./worker.js" */

/** A work queue. Get it from `client.queue(name)`, and add jobs with `client.send(name, …)`. */
export class Queue {
  #host;
  #path;

  /**
   * @param {WorkerHost} host
   * @param {string} name
   */
  constructor(host, name) {
    /** @readonly */
    this.name = name;
    this.#host = host;
    this.#path = `/v1/queues/${encodeURIComponent(name)}`;
  }

  /** @param {{private?: boolean, maxAttempts?: number, leaseMs?: number, backoffMs?: number}} [settings] */
  async create({ private: isPrivate, maxAttempts, leaseMs, backoffMs, ...unknown } = {}) {
    reportUnknown("create", unknown);
    const [lease, backoff] = [leaseMs, backoffMs].map((ms) => (ms === undefined ? undefined : `${ms}ms`));
    const json = { name: this.name, private: isPrivate, max_attempts: maxAttempts, lease, backoff };
    await this.#host.http.request("POST", "/v1/queues", { json });
  }

  join() {
    return this.#host.http.request("POST", `${this.#path}/join`);
  }

  leave() {
    return this.#host.http.request("POST", `${this.#path}/leave`);
  }

  /** Returns the settings, and the numbers of ready, delayed, leased and dead jobs. */
  info() {
    return this.#host.http.request("GET", this.#path);
  }

  /** @param {{after?: number, limit?: number}} [page] */
  deadLetters(page) {
    return this.#host.http.request("GET", `${this.#path}/dead`, { query: page });
  }

  /**
   * @param {number} [sequence] one dead letter; the default is all
   * @returns {Promise<{count: number, more: boolean}>}
   */
  retryDeadLetters(sequence) {
    return this.#host.http.request("POST", `${this.#dead(sequence)}/retry`);
  }

  /**
   * @param {number} [sequence] one dead letter; the default is all
   * @returns {Promise<{count: number, more: boolean}>}
   */
  purgeDeadLetters(sequence) {
    return this.#host.http.request("DELETE", this.#dead(sequence));
  }

  /**
   * Runs jobs until the worker or the client is closed. A handler that returns confirms its job, and one that throws releases it.
   * @param {JobHandler} handler
   * @param {WorkOptions} [options]
   */
  work(handler, options = {}) {
    if (typeof handler !== "function") throw new TypeError("the handler must be a function");
    return new Worker(this.#host, this.#path, handler, options);
  }

  /** @param {number | undefined} sequence */
  #dead(sequence) {
    return `${this.#path}/dead${sequence === undefined ? "" : `/${Number(sequence)}`}`;
  }
}
