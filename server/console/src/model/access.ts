// The operator's requests about credentials: invites, sign-in links, sign-ins and API tokens.
import type { SignIn, SignInLink, SignInMethod, TokenInfo } from "peerlink";
import type { Operator, PageQuery } from "./operator.ts";

export interface Invite {
  hash: string;
  for: string | null;
  kind: string;
  operator: string;
  expires_at: string;
}

type LinkRequest = { issuer: string; ttl: string } & ({ subjects: string[] } | { new_users: number });

export const listInvites = (operator: Operator, page: PageQuery) =>
  operator.get<{ invites: Invite[]; more: boolean }>("/v1/invites", page);

export const createInvite = (operator: Operator, invite: { name?: string; ttl: string }) =>
  operator.change<{ code: string }>("POST", "/v1/invites", invite);

export const revokeInvite = (operator: Operator, hash: string) => operator.change("DELETE", `/v1/invites/${hash}`);

/** Returns the issuers whose users the routers sign in. */
export async function listSignInIssuers(operator: Operator) {
  const { issuers } = await operator.get<{ issuers: SignInMethod[] }>("/v1/sign-in-methods");
  return issuers.map(({ issuer }) => issuer);
}

export const listLinks = (operator: Operator, page: PageQuery) =>
  operator.get<{ links: SignInLink[]; more: boolean; cursor: string | null }>("/v1/sign-in-links", page);

export const createLinks = (operator: Operator, request: LinkRequest) =>
  operator.change<{ links: SignInLink[] }>("POST", "/v1/sign-in-links", request);

export const revokeLink = (operator: Operator, id: string) => operator.change("DELETE", `/v1/sign-in-links/${id}`);

export const listSignIns = (operator: Operator, peer: string) =>
  operator.get<{ sign_ins: SignIn[] }>(`/v1/peers/${peer}/sign-ins`);

export const endSignIn = (operator: Operator, peer: string, id: string) =>
  operator.change("DELETE", `/v1/peers/${peer}/sign-ins/${id}`);

export const endAllSignIns = (operator: Operator, peer: string) =>
  operator.change("DELETE", `/v1/peers/${peer}/sign-ins`);

export const listTokens = (operator: Operator, peer: string) =>
  operator.get<{ tokens: TokenInfo[] }>(`/v1/cluster/peers/${peer}/tokens`);

export const revokeToken = (operator: Operator, peer: string, id: string) =>
  operator.change("DELETE", `/v1/cluster/peers/${peer}/tokens/${id}`);
