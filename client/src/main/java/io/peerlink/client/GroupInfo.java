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
 * @param role this peer's role; empty if it is not a member. The back end of a managed group is an owner.
 * @param visibleAfter this peer's membership shows the messages after this sequence
 * @param title empty if the group has none
 * @param managedBy the JWT issuer whose {@link BackEnd} manages the group; empty for an ordinary group
 * @param channel whether it is a {@linkplain GroupSettings#asChannel channel}
 * @param pair whether it is a {@linkplain GroupSettings#asPair room for two}
 * @param topic empty if the group has none
 */
public record GroupInfo(
        String name,
        boolean isPrivate,
        boolean sharedHistory,
        boolean announcements,
        int members,
        Optional<GroupRole> role,
        long visibleAfter,
        String title,
        Optional<String> managedBy,
        boolean channel,
        boolean pair,
        String topic) {}
