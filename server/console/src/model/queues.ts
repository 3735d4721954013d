// The operator's requests about queues.
import type { JobStatus } from "peerlink";
import type { Operator, PageQuery } from "./operator.ts";

/** An entry of `GET /v1/cluster/queues`. */
export interface Queue {
  queue: string;
  max_attempts: number;
  lease_ms: number;
  backoff_ms: number;
  paused: boolean;
  members: number;
  workers: number;
  ready: number;
  delayed: number;
  scheduled: number;
  leased: number;
  dead: number;
  sent_total: number;
  confirmed_total: number;
  failed_total: number;
  oldest_ready_at: string | null;
  blocked: number;
  on_dead: string;
}

export interface Job {
  id: string;
  sender: string;
  sent_at: string;
  bytes: number;
  state: string;
  attempts: number;
  until: string | null;
  cancel_requested?: boolean;
  order_key?: string;
  blocked_by?: string;
  history: { worker: string; instance?: string }[];
}

export interface ScheduledJob {
  sender: string;
  schedule: string;
  due_at: string;
  order_key?: string;
}

export interface DeadLetter {
  id: string;
  sequence: number;
  from: string;
  worker: string;
  reason: string;
  attempts: number;
  failed_at: string;
  order_key?: string;
}

/** How many dead letters a request has covered, and whether others remain. */
export interface Covered {
  count: number;
  more: boolean;
}

const SEARCH_PAGE = 100;

const pathOf = (queue: string) => `/v1/cluster/queues/${queue}`;
const deadPathOf = (queue: string, sequence?: number) => `${pathOf(queue)}/dead${sequence ? `/${sequence}` : ""}`;

export const listQueues = (operator: Operator, page: PageQuery) =>
  operator.get<{ queues: Queue[]; more: boolean }>("/v1/cluster/queues", page);

/** Finds the queue with a valid name in a list of queues, which is sorted by name. */
export async function findQueue<Q extends { queue: string }>(
  list: (page: PageQuery) => Promise<{ queues: Q[]; more: boolean }>,
  name: string,
): Promise<Q | undefined> {
  // A name's prefix sorts before it.
  for (let after = name.slice(0, -1); ;) {
    const { queues, more } = await list({ after: after || undefined, limit: SEARCH_PAGE });
    const next = queues.find(({ queue }) => queue >= name);
    if (next || !more) return next?.queue === name ? next : undefined;
    after = queues[queues.length - 1].queue;
  }
}

export const updateQueue = (operator: Operator, queue: string, settings: object) =>
  operator.change("PATCH", pathOf(queue), settings);

export const listJobs = (operator: Operator, queue: string, query: PageQuery & { state: string }) =>
  operator.get<{ jobs: Job[]; more: boolean; cursor: string | null }>(`${pathOf(queue)}/jobs`, query);

export const purgeWaitingJobs = (operator: Operator, queue: string) =>
  operator.change<{ count: number }>("DELETE", `${pathOf(queue)}/jobs`);

export function cancelJob(operator: Operator, id: string) {
  const [queue, sequence] = id.split("/");
  return operator.change<{ job: JobStatus }>("POST", `${pathOf(queue)}/jobs/${sequence}/cancel`);
}

export const listScheduledJobs = (operator: Operator, queue: string, page: PageQuery) =>
  operator.get<{ scheduled: ScheduledJob[]; cursor: string | null }>(`${pathOf(queue)}/scheduled`, page);

export const cancelScheduledJob = (operator: Operator, { sender, schedule }: ScheduledJob) =>
  operator.change("DELETE", `/v1/cluster/peers/${sender}/scheduled/${schedule}`);

export const listDeadLetters = (operator: Operator, queue: string, page: PageQuery) =>
  operator.get<{ dead: DeadLetter[]; more: boolean }>(deadPathOf(queue), page);

/** Retries one dead letter, or without a sequence all. */
export const retryDeadLetters = (operator: Operator, queue: string, sequence?: number) =>
  operator.change<Covered>("POST", `${deadPathOf(queue, sequence)}/retry`);

/** Purges one dead letter, or without a sequence all. */
export const purgeDeadLetters = (operator: Operator, queue: string, sequence?: number) =>
  operator.change<Covered>("DELETE", deadPathOf(queue, sequence));
