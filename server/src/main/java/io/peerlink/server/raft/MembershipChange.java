package io.peerlink.server.raft;

import io.peerlink.server.raft.RouterStatus.Member;

/** A change to the cluster's membership. */
public sealed interface MembershipChange {
    /** Adds a router. */
    record Add(Member router) implements MembershipChange {}

    /** Removes a router. */
    record Remove(String routerId) implements MembershipChange {}

    /** Replaces one router with another in a single request. */
    record Replace(String oldRouterId, Member router) implements MembershipChange {}
}
