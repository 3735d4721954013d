import type { StoredMessage } from "peerlink";
import { fromStored, type Message, roomOf } from "./messages.ts";
import type { ChatSession } from "./session.ts";

/** Besides the rooms with unread mentions, the list covers this many recently active ones. */
const RECENT_ROOMS = 20;
const PER_ROOM = 10;
const PER_ROOM_MAX = 100;
const PARALLEL_READS = 4;

/** Reads the messages that mention the user, the newest first. */
export async function readMentions({ http, conversations, threads }: ChatSession) {
  const unread: Map<string, number> = new Map(conversations.items.slice(0, RECENT_ROOMS).map(({ name }) => [name, 0]));
  for (const { name, unreadMentions } of [...conversations.items, ...threads.items]) {
    if (unreadMentions > 0) unread.set(name, (unread.get(name) ?? 0) + unreadMentions);
  }
  const rooms = [...unread];
  const found: StoredMessage[] = [];
  const read = async () => {
    for (let room; (room = rooms.shift());) {
      found.push(
        ...(
          await http.history(room[0], {
            mentions: "me",
            limit: Math.min(room[1] + PER_ROOM, PER_ROOM_MAX),
            max_body: 0,
          })
        ).messages,
      );
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_READS }, read));
  return found
    .map(fromStored)
    .filter(({ retracted }) => !retracted)
    .sort((one, other) => other.sentAt.getTime() - one.sentAt.getTime());
}

export function isUnreadBy(session: ChatSession, { id, conversation, thread, sequence }: Message) {
  const counts = thread
    ? session.threads.items.find(({ key }) => key === `${conversation}/${thread}`)
    : session.listed(roomOf(id, session.name));
  if (!counts?.firstUnread) return false;
  return sequence >= counts.firstUnread && !session.seenMentions.has(counts.key, sequence);
}
