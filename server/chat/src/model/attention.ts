// The rules for badges, mutes and roles.
import type { ConversationItem, GroupInfo } from "peerlink";

/** A room for two is how an import keeps direct messages. */
export const otherPerson = (room: ConversationItem) => (room.group ? room.pairedWith : room.name);

/** No signal reports that a mute has run out. */
export const isMuted = ({ muted, mutedUntil }: ConversationItem) =>
  muted && (!mutedUntil || mutedUntil.getTime() > Date.now());

export const isAdmin = (info: GroupInfo | undefined) => info?.role === "admin" || info?.role === "owner";

/**
 * Returns which messages of a room ask for attention. In a channel, only mentions do.
 * @param inThread for the replies in a thread that the user follows
 */
export function attention(room: ConversationItem | undefined, inThread: boolean = false): "all" | "mentions" | "none" {
  if (room && isMuted(room)) return room.mutedExcept ? "mentions" : "none";
  return room?.channel && !inThread ? "mentions" : "all";
}

/** Returns how many mentions ask for attention. */
export const mentionsBadge = (counts: { unreadMentions: number }, level: ReturnType<typeof attention>) =>
  level === "none" ? 0 : counts.unreadMentions;

/** Returns the number on a badge. */
export const badge = (
  { unread, unreadMentions }: { unread: number; unreadMentions: number },
  level: ReturnType<typeof attention>,
) => ({ all: unread, mentions: unreadMentions, none: 0 })[level];
