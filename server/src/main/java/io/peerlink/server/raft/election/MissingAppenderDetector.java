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
 * Notices a leader that sends nothing to a member, and has it step down: whoever leads next sends to all. Ratis (3.3.0) gives up the appender of a
 * router that is being added if it fails once, and then takes that router for one that has caught up ({@code LeaderStateImpl.restart},
 * {@code checkStaging}).
 *
 * <p>To be run from time to time, on one thread.
 */
public final class MissingAppenderDetector implements Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MissingAppenderDetector.class);

    private final Supplier<RaftServer.Division> division;
    private final Runnable stepDown;
    /** As of the last look: members may be about to get their appenders. */
    private Set<RaftPeerId> before = Set.of();

    /** {@code stepDown} returns at once. */
    public MissingAppenderDetector(Supplier<RaftServer.Division> division, Runnable stepDown) {
        this.division = division;
        this.stepDown = stepDown;
    }

    @Override
    public void run() {
        RaftServer.Division now = division.get();
        Set<RaftPeerId> forgotten = now.getInfo().isLeader() ? forgotten(now) : Set.of();
        if (forgotten.stream().anyMatch(before::contains)) {
            LOGGER.error("this leader sends nothing to {}: it steps down", forgotten);
            stepDown.run();
        }
        before = forgotten;
    }

    private static Set<RaftPeerId> forgotten(RaftServer.Division leader) {
        Set<RaftPeerId> served = RaftMembers.heard(leader, Long.MAX_VALUE);
        served.add(leader.getId());
        return leader.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !served.contains(id))
                .collect(Collectors.toSet());
    }
}
