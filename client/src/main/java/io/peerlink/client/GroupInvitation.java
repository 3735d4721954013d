package io.peerlink.client;

import java.time.Instant;

/**
 * A pending invitation to a group. Accept it with {@link PeerLinkClient#joinGroup}, or decline it with
 * {@link PeerLinkClient#leaveGroup}.
 *
 * @param group the group's name
 * @param by the peer that sent the invitation
 * @param at the time of the invitation
 */
public record GroupInvitation(String group, String by, Instant at) {}
