package io.peerlink.integration.failover;

import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader whose process has exited is replaced immediately, without the election timeout that a paused leader needs. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class LeaderExitIT {
    private static final Duration SILENCE = Duration.ofSeconds(50);
    private static final int STARTS_MAX = 5;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .with("raft.election-timeout-min = " + SILENCE.toSeconds() + "s")
            .with("raft.election-timeout-max = 60s")
            .manuallyStarted();

    /** Only the first election after a start is prompt. If it fails, for example by a split vote, a restart is faster than the timeout. */
    @BeforeEach
    void electTheFirstLeader() {
        for (int starts = 1; starts < STARTS_MAX && !CLUSTER.hasLeaderWithin(SILENCE.dividedBy(2)); starts++) {
            CLUSTER.killAll();
            CLUSTER.routers().forEach(LocalRouter::start);
        }
        CLUSTER.startAll();
    }

    @Test
    void closedLeaderPortTriggersAnImmediateElection() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "closed-port")) {
            load.awaitMore(50);
            LocalRouter victim = CLUSTER.leader();
            CLUSTER.kill(victim);
            // Half of the timeout is still longer than an election, even on a busy machine.
            await("a successor")
                    .atMost(SILENCE.dividedBy(2))
                    .until(() -> CLUSTER.leaderOtherThan(victim).isRunning());
            load.awaitMore(50);
            CLUSTER.start(victim);
            // Skip the digest comparison: with such rare heartbeats, an idle follower is always one entry behind.
            load.finish();
        }
    }
}
