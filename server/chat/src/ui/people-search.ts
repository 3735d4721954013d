import { usePoll, useSettled } from "@peerlink/ui/hooks.ts";
import { useChat } from "../context.ts";
import type { Room } from "../model/room.ts";

const SETTLE_MS = 80;

/**
 * Finds people while the user types. `current` is false while the result is that of an earlier prefix.
 * @param prefix undefined for no search
 * @param room finds only its members
 */
export function usePeopleSearch(prefix: string | undefined, room?: Room, limit = 8) {
  const { people } = useChat().session;
  const settled = useSettled(prefix, SETTLE_MS);
  const search = async () => ({
    prefix: settled,
    found: settled === undefined ? [] : await people.search(settled, { group: room?.name, limit }),
  });
  // A room has new facts after each change of its members.
  const { data, error } = usePoll(search, [settled, room, room?.info]);
  return { found: prefix === undefined ? [] : (data?.found ?? []), current: data?.prefix === prefix, error };
}
