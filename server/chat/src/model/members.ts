import { Query } from "@peerlink/ui/query.ts";
import type { Member } from "peerlink";
import type { ChatSession } from "./session.ts";

const MEMBERS_PER_REQUEST = 1_000;
const MEMBERS_MAX = 10_000;

/**
 * Returns the store of a group's members, in the order of their display names. The routers list them in another order,
 * so it reads them all. `more` is true if the group is too large for that.
 */
export function membersOf({ http }: ChatSession, group: string) {
  let reads = 0;
  return new Query(async () => {
    const read = ++reads;
    const members: Member[] = [];
    let more = true;
    // The store uses only its latest read.
    while (more && members.length < MEMBERS_MAX && read === reads) {
      const page = await http.members(group, { after: members.at(-1)?.peer, limit: MEMBERS_PER_REQUEST });
      members.push(...page.members);
      more = page.more;
    }
    const { compare } = new Intl.Collator(undefined, { numeric: true });
    members.sort((one, other) => compare(one.display_name || one.peer, other.display_name || other.peer));
    return { members, more };
  });
}
