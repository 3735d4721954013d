// The operator's requests about peers.
import { isName } from "@peerlink/ui/format.ts";
import type { Operator, PageQuery } from "./operator.ts";

/** An entry of `GET /v1/cluster/peers`. */
export interface Peer {
  name: string;
  credential: "key" | "token" | "issuer";
  issuer?: string | null;
  locked: boolean;
  suspended?: boolean;
  online: boolean;
  last_seen: string | null;
  backlog: number;
  backlog_capped: boolean;
}

export interface Erasure {
  peer: string;
  state: "HIDDEN" | "DELETED" | "PURGED";
  requested_at: string;
  waiting_for: string[];
}

/** An entry of `GET /v1/cluster/webhooks`. */
export interface Webhook {
  owner: string;
  url: string;
  mode: "deliver" | "notify";
  after_ms: number | null;
  paused: boolean;
  backlog: number;
  failures: number;
  last_error: string | null;
  last_error_at: string | null;
  next_attempt_at: string | null;
}

const erasurePath = (peer: string) => `/v1/cluster/erasures/${encodeURIComponent(peer)}`;

export async function listPeers(
  operator: Operator,
  query: PageQuery & { prefix?: string; only?: string },
): Promise<{ peers: Peer[]; next: string | null }> {
  return query.prefix && !isName(query.prefix) ? { peers: [], next: null } : operator.get("/v1/cluster/peers", query);
}

export const listPending = (operator: Operator, peer: string, limit: number) =>
  operator.get<{ messages: { id: string; sender: string }[]; waiting: number; more: boolean }>(
    `/v1/cluster/peers/${peer}/pending`,
    { limit },
  );

export const lockPeer = (operator: Operator, peer: string) =>
  operator.change<{ code: string }>("POST", `/v1/peers/${peer}/lock`);

export const setSuspension = (operator: Operator, peer: string, suspended: boolean) =>
  operator.change(suspended ? "PUT" : "DELETE", `/v1/peers/${peer}/suspension`);

/** Starts an erasure. `now` purges the routers' files without a delay, also for an erasure that is in progress. */
export const erasePeer = (operator: Operator, peer: string, now: boolean) =>
  operator.change("PUT", erasurePath(peer), { now });

export const readErasure = (operator: Operator, peer: string) => operator.get<Erasure>(erasurePath(peer));

export const listWebhooks = (operator: Operator, page: PageQuery) =>
  operator.get<{ webhooks: Webhook[]; more: boolean }>("/v1/cluster/webhooks", page);
