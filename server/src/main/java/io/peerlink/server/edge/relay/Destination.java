package io.peerlink.server.edge.relay;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.raft.RouterStatus.Member;
import java.util.Optional;

/**
 * The router to which a call is relayed.
 *
 * @param tenure present if the call goes there because that router leads, and not because the request names it
 */
record Destination(Member router, Optional<LeaderTracker.Tenure> tenure) {
    static Destination leader(LeaderTracker.Tenure tenure) {
        return new Destination(tenure.leader(), Optional.of(tenure));
    }

    /** Returns the error for a call that did not take effect on the destination. */
    RouterException unavailable(LeaderTracker leaders) {
        return tenure.isPresent()
                ? new RouterException(ErrorMapper.notLeader(leaders.leaderAddress()))
                : new RouterException(
                        ErrorCode.ROUTER_UNREACHABLE,
                        "this router cannot relay the call to " + router.id(),
                        "check that " + router.id() + " is running, or connect to it at " + router.clientAddress());
    }
}
