package io.peerlink.server.raft.election;

import io.peerlink.server.raft.transport.RaftMembers;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the leader step down if a member has no log appender. The next leader creates one for every member.
 *
 * <p>Ratis discards the appender of a joining router after one failure, and then treats that router as caught up
 * ({@code LeaderStateImpl.restart}, {@code checkStaging}). Run it periodically on one thread.
 */
// Ratis workaround: missing-appender
public final class MissingAppenderDetector implements Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MissingAppenderDetector.class);

    private final Supplier<RaftServer.Division> division;
    private final Runnable stepDown;
    /** The members without an appender at the last check. One sighting is not enough, because an appender may be about to start. */
    private Set<RaftPeerId> previouslyMissing = Set.of();

    /** @param stepDown makes the leader step down; must not block */
    public MissingAppenderDetector(Supplier<RaftServer.Division> division, Runnable stepDown) {
        this.division = division;
        this.stepDown = stepDown;
    }

    @Override
    public void run() {
        RaftServer.Division now = division.get();
        Set<RaftPeerId> missing = now.getInfo().isLeader() ? withoutAppender(now) : Set.of();
        if (missing.stream().anyMatch(previouslyMissing::contains)) {
            LOGGER.error("no log appender for {}; stepping down", missing);
            stepDown.run();
        }
        previouslyMissing = missing;
    }

    private static Set<RaftPeerId> withoutAppender(RaftServer.Division leader) {
        Set<RaftPeerId> served = RaftMembers.responsive(leader, Long.MAX_VALUE);
        served.add(leader.getId());
        return RaftMembers.current(leader.getRaftConf()).stream()
                .map(RaftPeer::getId)
                .filter(id -> !served.contains(id))
                .collect(Collectors.toSet());
    }
}
