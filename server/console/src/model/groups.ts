// The operator's requests about managed groups.
import { isName } from "@peerlink/ui/format.ts";
import type { Member } from "peerlink";
import type { Operator, PageQuery } from "./operator.ts";

/** An entry of `GET /v1/cluster/groups`. */
export interface Group {
  group: string;
  managed_by: string;
  title: string;
  members: number;
  retention_ms: number;
}

export interface PutResult {
  group: string;
  created: boolean;
  added: number;
  skipped: { name: string; reason: string }[];
}

/** Lists the groups of one issuer, or with an empty name those of all. */
export async function listGroups(
  operator: Operator,
  issuer: string,
  page: PageQuery,
): Promise<{ groups: Group[]; more: boolean; cursor?: string }> {
  if (issuer && !isName(issuer)) return { groups: [], more: false };
  return operator.get(issuer ? `/v1/issuers/${issuer}/groups` : "/v1/cluster/groups", page);
}

/**
 * Creates a managed group, or adds members to it.
 * The fields are `issuer`, `group`, `members` with one user per line, and optionally `title` and `retention`.
 * @param settings further settings of a new group
 */
export function putGroup(
  operator: Operator,
  { issuer, group, members, title, retention }: Record<string, string>,
  settings?: object,
): Promise<PutResult> {
  // A subject can contain spaces and commas.
  const users = members
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
  const path = `/v1/issuers/${encodeURIComponent(issuer)}/groups/${encodeURIComponent(group)}`;
  return operator.change("PUT", path, {
    members: users,
    title: title || undefined,
    retention: retention || undefined,
    ...settings,
  });
}

export const deleteGroup = (operator: Operator, group: string) =>
  operator.change("DELETE", `/v1/cluster/groups/${group}`);

export const listMembers = (operator: Operator, group: string, page: PageQuery) =>
  operator.get<{ members: Member[]; more: boolean }>(`/v1/cluster/groups/${group}/members`, page);

export const removeMember = (operator: Operator, group: string, peer: string) =>
  operator.change("DELETE", `/v1/cluster/groups/${group}/members/${peer}`);
