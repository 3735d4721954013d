package io.peerlink.client;

import java.time.Instant;

/**
 * The result of creating, joining, leaving or changing a group.
 *
 * @param group the group's name in lower case
 * @param at the time of the change, by the leader's clock
 */
public record GroupChange(String group, Instant at) {}
