// The operator's requests about the routers.
import type { Operator } from "./operator.ts";

/** An entry of `GET /v1/cluster/routers`. Only a reachable router has the fields after `error`. */
export interface Router {
  router: string;
  client: string;
  listener: boolean;
  reachable: boolean;
  error?: string;
  role: string;
  term: number;
  committed: number;
  applied: number;
  checkpoint: number;
  sessions: number;
  uptime_ms: number;
  disk_free_mb: number;
  disk_total_mb: number;
  version: string;
  requests: number;
  deliveries: number;
  backlog: number;
  commit_p99_us: number;
  memory_mb: number;
}

export const listRouters = (operator: Operator) =>
  operator.get<{ cluster: string; routers: Router[]; read_only?: boolean }>("/v1/cluster/routers");

export const transferLeadership = (operator: Operator, router: string) =>
  operator.change<{ leader: string }>("POST", "/v1/cluster/transfer", { router });

export const takeCheckpoint = (operator: Operator, router: string) =>
  operator.change<{ checkpoint: number }>("POST", "/v1/cluster/checkpoint", { router });
