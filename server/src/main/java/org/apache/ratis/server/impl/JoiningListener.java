package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;

/** Completes Ratis 3.3.0's handling of a listener that is added at run time. Each method acquires the division's lock. */
// Ratis workaround: joining-listener
public final class JoiningListener {
    private JoiningListener() {}

    /**
     * Gives this router the listener's role. Ratis starts a router that is not a member yet as a follower, and keeps that role when
     * it is added as a listener. The router would then campaign after the next leader failure, and close itself.
     */
    public static void assumeRole(RaftServer.Division division) {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            if (server.getInfo().isFollower()) {
                server.getRole().transitionRole(RaftPeerRole.LISTENER);
            }
        }
    }

    /**
     * Marks the leader's new listeners as caught up. {@code LeaderStateImpl.checkStaging} marks only voters, so a listener that
     * fails later would make the next membership change fail, and lose its appender.
     */
    public static void finishJoin(RaftServer.Division division) {
        if (division instanceof RaftServerImpl server) {
            synchronized (server) {
                server.getRole().getLeaderState().stream()
                        .flatMap(LeaderStateImpl::getLogAppenders)
                        .forEach(appender -> RestartedAppender.keepCaughtUp(server, appender.getFollower()));
            }
        }
    }
}
