package io.peerlink.client;

import java.time.Instant;
import java.util.Optional;

/**
 * An entry of {@link Chat#conversations}.
 *
 * @param id the conversation's id
 * @param name the other peer's name or the group's name
 * @param group true for a group
 * @param activeAt the time of the last message, or of this peer's joining the group if that is later
 * @param lastMessage empty if the history holds no message that this peer may see
 * @param readUpTo the sequence of this peer's read mark
 * @param unread the number of messages from others after the read mark and this peer's join
 * @param unreadIsMinimum true if the router stopped counting, so that there may be more
 * @param displayName the other peer's display name or the group's title; empty if there is none. It is not unique.
 * @param revision as in {@link TimelinePage}; if it equals a device's revision, no message has changed
 * @param muted true if this peer has muted the conversation
 * @param mutedUntil when the mute ends, if it has an end
 * @param mutedExceptMentions true if the conversation is muted, but mentions still notify
 * @param unreadMentions the number of unread messages that mention this peer or reply in the thread of its message; {@code unreadIsMinimum} also applies to it
 * @param channel true for a channel, which is also a group
 * @param pairedWith in a room for two, the other user
 * @param firstUnread the sequence of the first message that {@code unread} counts, or 0 if there is none.
 */
public record Conversation(
        String id,
        String name,
        boolean group,
        Instant activeAt,
        Optional<HistoryMessage> lastMessage,
        long readUpTo,
        long unread,
        boolean unreadIsMinimum,
        String displayName,
        String revision,
        boolean muted,
        Optional<Instant> mutedUntil,
        boolean mutedExceptMentions,
        long unreadMentions,
        boolean channel,
        Optional<String> pairedWith,
        long firstUnread) {}
