package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Fixes the state of an appender that replaces a failed one. Ratis 3.3.0 treats its follower as a joining router for the rest of the term.
 * It sends a whole checkpoint first, and drops the follower if a membership change fails in the meantime ({@code LeaderStateImpl.restart},
 * {@code StagingState.fail}).
 */
// Ratis workaround: restarted-appender
public final class RestartedAppender {
    private RestartedAppender() {}

    /** Marks the follower as caught up if it is a member. A router that is still joining is not in the configuration. */
    public static void keepCaughtUp(RaftServer.Division division, FollowerInfo follower) {
        if (division.getRaftConf().getPeer(follower.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null) {
            ((FollowerInfoImpl) follower).catchUp();
        }
    }
}
