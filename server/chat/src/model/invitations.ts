import type { HttpApi } from "peerlink";

/** The badge shows "99+" long before this. Answering some makes room for the others. */
const INVITATIONS_MAX = 1_000;

export async function readInvitations(http: HttpApi) {
  const { invitations } = await http.invitations({ limit: INVITATIONS_MAX });
  return invitations.sort((one, other) => other.at.localeCompare(one.at));
}
