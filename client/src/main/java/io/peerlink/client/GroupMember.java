package io.peerlink.client;

import java.time.Instant;

/**
 * A member of a group. See {@link PeerLinkClient#members}.
 *
 * @param peer the member's name
 * @param since the time at which it joined
 * @param role its role in the group
 * @param displayName empty if the member has none or blocks this peer. It is not unique.
 */
public record GroupMember(String peer, Instant since, GroupRole role, String displayName) {}
