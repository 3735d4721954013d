package io.peerlink.client;

import java.time.Instant;

/**
 * A member of a group. See {@link PeerLinkClient#members}.
 *
 * @param peer the member's name
 * @param since the time at which it joined
 * @param role its role in the group
 */
public record GroupMember(String peer, Instant since, GroupRole role) {}
