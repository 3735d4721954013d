package io.peerlink.server.raft;

import java.util.Optional;

/** The result of an administrative request. */
public sealed interface MembershipOutcome {
    /**
     * The request succeeded.
     *
     * @param routerId the new leader after a transfer, and otherwise this router
     */
    record Done(String routerId) implements MembershipOutcome {}

    /** The request had no effect, because this router is not the leader. */
    record NotLeader(Optional<String> leaderAddress) implements MembershipOutcome {}

    /** The request was refused and had no effect. */
    record Refused(Reason reason, String detail) implements MembershipOutcome {}

    /** The request may or may not have taken effect, for example because leadership changed. */
    record Unknown(String detail) implements MembershipOutcome {}

    /** The reason for a refusal. */
    enum Reason {
        /** No router of the cluster has this id. */
        UNKNOWN_ROUTER,
        /** The cluster has a router with this id or one of these addresses. */
        ROUTER_EXISTS,
        /** No majority of the resulting membership is reachable. */
        NO_MAJORITY,
        /** Another change is in progress, or the membership changed concurrently. */
        BUSY,
        /** The new router or the new leader is unreachable or does not catch up. */
        NO_PROGRESS,
        /** The target of a transfer is a listener. */
        CANNOT_LEAD,
        /** A voter would become a listener, or the reverse. */
        ROLE_CHANGE,
        /** No voter would remain. */
        LAST_VOTER,
        /** The cluster has as many routers as it may have. */
        FULL
    }
}
