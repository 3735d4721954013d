import { PagedQuery } from "@peerlink/ui/query.ts";
import type { ChatSession } from "./session.ts";

const MEMBERS_PER_PAGE = 50;

/** Returns the store of a group's members. */
export function membersOf({ http, people }: ChatSession, group: string) {
  return new PagedQuery(async (after) => {
    const page = await http.members(group, { after, limit: MEMBERS_PER_PAGE });
    for (const { peer, display_name } of page.members) people.learn(peer, display_name);
    return page;
  });
}
