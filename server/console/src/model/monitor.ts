import { Store } from "@peerlink/ui/store.ts";
import { listRouters, type Router } from "./cluster.ts";
import type { Operator } from "./operator.ts";

export interface Sample {
  time: number;
  requests: number | null;
  deliveries: number | null;
  p99: number | null;
  backlog: number | null;
}

interface Change {
  time: number;
  tone: "good" | "bad" | "accent";
  text: string;
}

const POLL_MS = 1_000;
const HISTORY_MS = 180_000;
const CHANGES_MAX = 20;

/**
 * Polls the routers while the tab is visible. It keeps three minutes of load samples, and the changes that it has seen.
 */
export class ClusterMonitor extends Store {
  routers: Router[] | undefined;
  leader: Router | undefined;
  cluster = "";
  error: unknown;
  samples: Sample[] = [];
  /** Newest first. */
  changes: Change[] = [];
  #operator;
  /** Outlives a time without a leader. */
  #lastLeader: Router | undefined;

  constructor(operator: Operator) {
    super();
    this.#operator = operator;
  }

  /** Returns the function that stops the monitor. */
  start(isVisible: () => boolean) {
    let running = true;
    const loop = async () => {
      while (running) {
        const pause = new Promise((resolve) => setTimeout(resolve, POLL_MS));
        if (isVisible()) await this.#poll();
        await pause;
      }
    };
    void loop();
    return () => void (running = false);
  }

  async #poll() {
    const previous = this.routers ?? [];
    try {
      const { cluster, routers, read_only } = await listRouters(this.#operator);
      this.#operator.setReadOnly(read_only === true && this.#operator.hasToken);
      this.leader = leaderOf(routers);
      this.#recordChanges(routers);
      this.cluster = cluster;
      this.routers = routers;
      this.error = undefined;
    } catch (error) {
      this.error = error;
    }
    this.#sample(previous, this.error ? [] : (this.routers ?? []));
    this.changed();
  }

  #recordChanges(routers: Router[]) {
    const record = (tone: Change["tone"], text: string) => {
      this.changes = [{ time: Date.now(), tone, text }, ...this.changes].slice(0, CHANGES_MAX);
    };
    for (const { router, reachable } of routers) {
      const was = this.routers?.find((each) => each.router === router)?.reachable ?? reachable;
      if (was !== reachable) {
        record(reachable ? "good" : "bad", `${router} ${reachable ? "is reachable again" : "stopped responding"}`);
      }
    }
    const { leader } = this;
    const last = this.#lastLeader;
    if (!leader || leader.term === last?.term) return;
    const tookOver = last && last.router !== leader.router;
    record(
      "accent",
      `${leader.router} ${tookOver ? `took over from ${last.router}` : "is the leader"} in term ${leader.term}`,
    );
    this.#lastLeader = leader;
  }

  #sample(before: Router[], now: Router[]) {
    const leader = leaderOf(now);
    const time = Date.now();
    const sample = {
      time,
      requests: totalRate(before, now, "requests"),
      deliveries: totalRate(before, now, "deliveries"),
      p99: leader?.commit_p99_us ? leader.commit_p99_us / 1000 : null,
      backlog: leader?.backlog ?? null,
    };
    this.samples = [...this.samples.filter((each) => each.time > time - HISTORY_MS), sample];
  }
}

/**
 * Sums a counter's rate over the routers that answered both polls without a restart in between. Returns null if there
 * is none.
 */
function totalRate(before: Router[], now: Router[], counter: "requests" | "deliveries") {
  const rates = now.flatMap((router) => {
    const last = before.find((each) => each.router === router.router);
    if (!router.reachable || !last?.reachable) return [];
    // The router's uptime is the clock, so a slow response does not distort a rate.
    const ms = router.uptime_ms - last.uptime_ms;
    const more = router[counter] - last[counter];
    return ms > 0 && more >= 0 ? [(more * 1000) / ms] : [];
  });
  return rates.length > 0 ? rates.reduce((sum, rate) => sum + rate) : null;
}

/** A partitioned former leader can still report that role, so the highest term decides. */
function leaderOf(routers: Router[]) {
  const reachable = routers.filter((router) => router.reachable);
  const term = Math.max(...reachable.map((router) => router.term));
  return reachable.find((router) => router.role === "leader" && router.term === term);
}

export function healthOf({ routers = [], leader, error }: ClusterMonitor): { tone: string; text: string } {
  const up = routers.filter(({ reachable }) => reachable).length;
  if (error) return { tone: "bad", text: "No response" };
  if (!leader) return { tone: "bad", text: "No leader" };
  return up === routers.length
    ? { tone: "good", text: "Healthy" }
    : { tone: "warn", text: `${up} of ${routers.length} routers up` };
}
