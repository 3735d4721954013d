package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An unresponsive leader is replaced after one election timeout. Ratis alone needs up to two. */
@Tag("extended")
@RouterProcesses(1)
final class SilentLeaderIT {
    /** Repeat the test, because Ratis' own timer sometimes fires at the right moment by chance. */
    private static final int TRIES = 5;

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofThree().with("raft.election-timeout-min = 2999ms").with("raft.election-timeout-max = 3s");

    @Test
    void followerStartsAnElectionAfterOneTimeout() throws IOException {
        boolean seen = false;
        for (int i = 0; i < TRIES && !seen; i++) {
            LocalRouter silent = CLUSTER.leader();
            CLUSTER.pause(silent);
            LocalRouter successor = CLUSTER.leaderOtherThan(silent);
            seen = Files.readString(successor.log()).contains("has been silent for over");
            CLUSTER.resume(silent);
        }
        assertThat(seen)
                .as("a follower started the election before Ratis' own timer")
                .isTrue();
    }
}
