// The phases of a run. Each returns its figures.
import { setTimeout as sleep } from "node:timers/promises";
import { Meter } from "../../chat/generator/meter.js";
import { round } from "../../chat/statistics.js";
import { mapConcurrently } from "../concurrently.js";
import { membersOf, WIDE_MEMBER } from "../members.js";
import { Events } from "./events.js";
import { Posts } from "./posts.js";
import { requestsOf, totalOf } from "./traffic.js";

/** @import { App, Driver, Plan } from "../types.js" */
/** @import { Counts, Traffic } from "./traffic.js" */

const OPENING_AT_ONCE = 50;
/** After the events of a phase, and after a restart, the apps get this long to catch up. */
const CATCH_UP_MS = 120_000;
/** Once the apps make few requests, pushes that are still on their way get this long. */
const PUSHES_MS = 10_000;
/** Requests that the apps make within this time after they are current still count for the restart. */
const AFTERMATH_MS = 5_000;
const CURRENT_POLL_MS = 100;

export class Phases {
  #load;
  #driver;
  #traffic;
  #meter;
  #members;
  #viewers;
  #posts = new Posts();
  /** @type {App[]} */
  #apps = [];

  /**
   * @param {Plan} plan
   * @param {Driver} driver
   * @param {Traffic} traffic
   */
  constructor({ load, community }, driver, traffic) {
    this.#load = load;
    this.#driver = driver;
    this.#traffic = traffic;
    this.#meter = new Meter([community.node], false);
    this.#members = membersOf(load);
    this.#viewers = Map.groupBy(this.#members, ({ viewed }) => viewed);
  }

  async open() {
    const { members } = this.#load;
    const { usage, counts } = await this.#measure(async () => {
      this.#apps = await mapConcurrently(this.#members, OPENING_AT_ONCE, (member) => this.#driver.open(member, this.#posts.screenOf(member)));
    });
    return {
      s: round(usage.seconds, 1),
      cpu_ms_each: round((usage.servers * 1000) / members, 1),
      requests_each: round(requestsOf(counts) / members, 1),
    };
  }

  /** The costs of an event are those above the idle costs, so both phases report together. */
  async chatAndIdle() {
    const { members, rate, warmup, duration, wideMember } = this.#load;
    const events = new Events(this.#apps, this.#viewers, this.#posts);
    let stale = 0;
    const play = async (/** @type {number} */ seconds) => {
      await events.play(seconds, rate);
      await this.#awaitQuiet();
      stale = await this.#awaitCurrent(PUSHES_MS);
    };
    await play(warmup);
    const start = performance.now();
    const busy = await this.#measure(() => play(duration));
    const [mib] = this.#meter.memory();
    const idle = await this.#measure(() => sleep(this.#load.idle * 1000));

    const count = duration * rate;
    /** @param {(phase: typeof busy) => number} cost */
    const perEvent = (cost) => (cost(busy) - (cost(idle) / idle.usage.seconds) * busy.usage.seconds) / count;
    const idleRate = requestsOf(idle.counts) / idle.usage.seconds;
    return {
      failed: events.failed,
      stale_apps: stale,
      mib,
      idle: {
        cores: round(idle.usage.servers / idle.usage.seconds, 3),
        generator_cores: round(idle.usage.generator / idle.usage.seconds, 3),
        requests_per_s: round(idleRate, 1),
        requests_per_tab_10_min: round((idleRate * 600) / members, 2),
        ...kindsOf(idle.counts),
      },
      event: {
        count,
        cores: round(busy.usage.servers / busy.usage.seconds, 3),
        generator_cores: round(busy.usage.generator / busy.usage.seconds, 3),
        cpu_ms: round(perEvent(({ usage }) => usage.servers) * 1000, 1),
        generator_ms: round(perEvent(({ usage }) => usage.generator) * 1000, 1),
        requests: round(perEvent(({ counts }) => requestsOf(counts)), 1),
        ...kindsOf(busy.counts),
      },
      requests_per_member_event: {
        http: round(totalOf(busy.counts.http) / members / count, 4),
        websocket: round(totalOf(busy.counts.websocket) / members / count, 4),
        sum: round(requestsOf(busy.counts) / members / count, 4),
      },
      wide_member: wideMember && { channels: wideMember, requests_per_event: round(busy.counts.byMember[WIDE_MEMBER] / count, 4) },
      ...this.#posts.figures(start, this.#viewers),
    };
  }

  /**
   * The requests are counted from the router's stop until the apps are current and quiet.
   * @param {() => Promise<number>} restartRouter resolves to the time of the router's readiness
   */
  async restart(restartRouter) {
    const { members } = this.#load;
    const before = this.#traffic.sample();
    const stoppedAt = Date.now();
    const readyAt = await restartRouter();
    const cpuBefore = process.cpuUsage();
    await this.#postEverywhere();
    const postedAt = Date.now();
    const stale = await this.#awaitCurrent(CATCH_UP_MS);
    const currentAt = Date.now();
    const { user, system } = process.cpuUsage(cpuBefore);
    await sleep(AFTERMATH_MS);
    await this.#awaitQuiet();
    const counts = this.#traffic.since(before);
    return {
      down_s: round((readyAt - stoppedAt) / 1000, 1),
      posted_s: round((postedAt - readyAt) / 1000, 1),
      current_s: stale === 0 ? round((currentAt - readyAt) / 1000, 1) : null,
      stale_apps: stale,
      generator_cpu_s: round((user + system) / 1e6, 1),
      requests_max: counts.byMember.reduce((most, each) => Math.max(most, each)),
      requests_mean: round(requestsOf(counts) / members, 2),
      refused_mean: round(counts.refused / members, 2),
      ...kindsOf(counts),
    };
  }

  totals() {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    return {
      app_errors: this.#traffic.errors,
      generator: { cpu_s: round((userCPUTime + systemCPUTime) / 1e6, 1), peak_mib: round(maxRSS / 1024) },
    };
  }

  /** @param {() => Promise<unknown>} phase */
  async #measure(phase) {
    const counts = this.#traffic.sample();
    const usage = this.#meter.sample();
    await phase();
    return { usage: this.#meter.since(usage), counts: this.#traffic.since(counts) };
  }

  /** Posts once in each active channel. */
  async #postEverywhere() {
    const { postDirectly } = this.#driver;
    if (!postDirectly) throw new Error("this system has no restart phase");
    const posting = [...this.#viewers].map(([channel, [author]]) => {
      const text = `after the restart in ${channel}`;
      return this.#posts.add({ author, text, due: performance.now() }, () => postDirectly(author, text));
    });
    await Promise.all(posting);
  }

  /**
   * Waits until all apps are current at the same time, and returns how many are not if the time runs out.
   * @param {number} limitMs
   */
  async #awaitCurrent(limitMs) {
    const deadline = performance.now() + limitMs;
    const isStale = (/** @type {App} */ app) => !app.isCurrent(this.#posts.accepted);
    while (this.#apps.some(isStale) && performance.now() < deadline) await sleep(CURRENT_POLL_MS);
    return this.#apps.filter(isStale).length;
  }

  /** Waits for a second in which at most one member in ten makes a request. */
  async #awaitQuiet() {
    const deadline = performance.now() + CATCH_UP_MS;
    let before;
    do {
      before = this.#traffic.requests;
      await sleep(1000);
    } while (this.#traffic.requests - before > this.#load.members / 10 && performance.now() < deadline);
  }
}

/** @param {Counts} counts */
const kindsOf = ({ http, websocket, frames }) => ({ http, websocket, other_frames: frames });
