package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.user.Protocol;
import io.peerlink.cli.local.LocalRouter;
import java.time.Duration;

/**
 * The parameters of a run.
 *
 * @param followersOnly true if the users do not know the address of the first leader
 * @param rate messages per second, of all users together
 * @param faultTime the length of the fault phase, unless the fault itself takes longer
 * @param listeners if there are any, the users know only their addresses
 * @param groupSize the members of each user's group, to which it sends; 0 for direct messages
 * @param queries history pages per second, of all users together
 * @param announce the members of the group that gets one announcement at the end; 0 for none
 * @param stormUsers how many users lose their connections in a storm
 */
record OnlinePlan(
        int users,
        Protocol via,
        boolean followersOnly,
        int rate,
        Fault fault,
        Duration warmUp,
        Duration idleTime,
        Duration loadTime,
        Duration faultTime,
        int listeners,
        int sessionsPerConnection,
        int groupSize,
        int queries,
        int announce,
        int stormUsers) {
    String addressOf(LocalRouter router) {
        return via == Protocol.GRPC ? router.clientAddress() : router.webAddress();
    }
}
