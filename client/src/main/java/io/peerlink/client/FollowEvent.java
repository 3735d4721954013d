package io.peerlink.client;

import java.time.Duration;
import java.util.List;

/** Something that happened in a managed group. See {@link BackEnd#follow}. An event can be reported again, so make its handling idempotent. */
public sealed interface FollowEvent {
    /** Returns the group's name. */
    String group();

    /**
     * The group's next message, in its current form. It may already be edited or retracted.
     *
     * @param group the group's name
     * @param message the message
     */
    record Message(String group, HistoryMessage message) implements FollowEvent {}

    /**
     * A message that was reported before has been edited, retracted, reacted to or replied to. Replace the copy.
     *
     * @param group the group's name
     * @param message the message in its current form
     */
    record Changed(String group, HistoryMessage message) implements FollowEvent {}

    /**
     * The group is new to this follower, or its settings, members or bans have changed. It precedes the group's first message.
     *
     * @param group the group's name
     * @param info its settings
     * @param retention its retention in force
     * @param members all its members
     */
    record Group(String group, GroupInfo info, Duration retention, List<GroupMember> members) implements FollowEvent {
        /** Copies the list. */
        public Group {
            members = List.copyOf(members);
        }
    }

    /**
     * The group was deleted. Its messages stay readable for their retention, unless a {@link Reset} follows.
     *
     * @param group the group's name
     */
    record Deleted(String group) implements FollowEvent {}

    /**
     * The routers cannot list what changed, for example after an erasure or a restore. Drop the copies of the group's messages above a sequence.
     * The follower then reports again those that the routers still store.
     *
     * @param group the group's name
     * @param after the copies up to this sequence are of trimmed messages, which are not reported again
     */
    record Reset(String group, long after) implements FollowEvent {}

    /**
     * These messages were trimmed before the follower read them.
     *
     * @param group the group's name
     * @param first the sequence of the first
     * @param last the sequence of the last
     */
    record Gap(String group, long first, long last) implements FollowEvent {}
}
