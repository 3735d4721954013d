package io.peerlink.server.raft.election;

import io.peerlink.server.raft.transport.RaftMembers;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader step down when no majority answers it. Ratis has such a check, but skips it while a new member catches up, and runs it
 * only after a whole election timeout without a reply to any entry. Run it periodically on one thread.
 */
// Ratis workaround: skipped-majority-check
public final class LostMajorityDetector implements Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LostMajorityDetector.class);
    /** Ratis' own check takes one to two election timeouts, so this one causes no step-down that Ratis would have avoided. */
    private static final int SILENT_TIMEOUTS = 2;

    private final Supplier<RaftServer.Division> division;
    private final Predicate<Set<String>> isMajority;
    private final Runnable stepDown;

    /**
     * @param isMajority tests whether a set of followers and this router form a majority
     * @param stepDown makes the leader step down; must not block
     */
    public LostMajorityDetector(
            Supplier<RaftServer.Division> division, Predicate<Set<String>> isMajority, Runnable stepDown) {
        this.division = division;
        this.isMajority = isMajority;
        this.stepDown = stepDown;
    }

    @Override
    public void run() {
        RaftServer.Division now = division.get();
        long silenceMs = (long) SILENT_TIMEOUTS * now.properties().maxRpcTimeoutMs();
        if (!now.getInfo().isLeader() || now.getInfo().getRoleInfoProto().getRoleElapsedTimeMs() < silenceMs) {
            return;
        }
        Set<String> responsive = RaftMembers.responsive(now, silenceMs).stream()
                .map(RaftPeerId::toString)
                .collect(Collectors.toSet());
        if (!isMajority.test(responsive) && now.getInfo().isLeader()) {
            LOGGER.warn("no majority has answered for {} ms; stepping down", silenceMs);
            stepDown.run();
        }
    }
}
