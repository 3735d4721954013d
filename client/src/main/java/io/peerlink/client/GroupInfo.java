package io.peerlink.client;

import java.util.Optional;

/**
 * A group's settings, as described in {@link GroupSettings}.
 *
 * @param name the group's name
 * @param isPrivate whether only invited peers can join
 * @param sharedHistory whether members can read messages from before they joined
 * @param announcements whether this is an announcement group
 * @param members the number of members
 * @param role this peer's role; empty if it is not a member
 * @param visibleAfter this peer's membership shows the messages after this sequence
 * @param title empty if the group has none
 */
public record GroupInfo(
        String name,
        boolean isPrivate,
        boolean sharedHistory,
        boolean announcements,
        int members,
        Optional<GroupRole> role,
        long visibleAfter,
        String title) {
    /** Describes a group without a title. */
    public GroupInfo(
            String name,
            boolean isPrivate,
            boolean sharedHistory,
            boolean announcements,
            int members,
            Optional<GroupRole> role,
            long visibleAfter) {
        this(name, isPrivate, sharedHistory, announcements, members, role, visibleAfter, "");
    }

    static GroupInfo of(io.peerlink.protocol.v1.GroupInfo info) {
        return new GroupInfo(
                info.getGroup(),
                info.getPrivate(),
                info.getSharedHistory(),
                info.getAnnouncements(),
                info.getMembers(),
                info.getRoleValue() == 0 ? Optional.empty() : Optional.of(GroupRole.of(info.getRole())),
                info.getVisibleAfter(),
                info.getTitle());
    }
}
