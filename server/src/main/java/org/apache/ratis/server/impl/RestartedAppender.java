package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * An appender that is made anew because the one before failed. Ratis (3.3.0) takes its follower for one that is being added, for as long as
 * this leader leads: it sends a whole checkpoint first, and gives the follower up if a change of the members fails meanwhile
 * ({@code LeaderStateImpl.restart}, {@code StagingState.fail}).
 */
// Ratis workaround: restarted-appender
public final class RestartedAppender {
    private RestartedAppender() {}

    /** Says that a member has caught up: who is not one yet is no part of the configuration. */
    public static void keepCaughtUp(RaftServer.Division division, FollowerInfo follower) {
        if (division.getRaftConf().getPeer(follower.getId()) != null) {
            ((FollowerInfoImpl) follower).catchUp();
        }
    }
}
