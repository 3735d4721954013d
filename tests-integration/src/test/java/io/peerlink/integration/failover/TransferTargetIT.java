package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader transfers its leadership to the follower that has been in sync the longest, not to one that has just restarted. */
@Tag("extended")
@RouterProcesses(3)
final class TransferTargetIT {
    /** The leader ticks once per second. */
    private static final long TICKS = 2;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().with("raft.election-timeout-min = 500ms");

    private interface Handover {
        /** Makes this leader hand over, and returns the new leader's id. */
        String by(LocalRouter leader);
    }

    @Test
    void transferWithoutATargetChoosesTheSteadiestFollower() {
        ClusterAdmin admin = new ClusterAdmin(CLUSTER.servers(), Duration.ofSeconds(20));
        assertGoesToTheSteadiest(CLUSTER.routers().size(), leader -> admin.transferLeadership(Optional.empty()));
    }

    @Test
    void gracefulStopChoosesTheSteadiestFollower() {
        // A stop uses the same selection as a transfer, so one round is enough.
        assertGoesToTheSteadiest(1, leader -> {
            leader.stop();
            String next = CLUSTER.leader().id();
            CLUSTER.start(leader);
            return next;
        });
    }

    /** Runs several rounds, because a fixed order of followers would choose the restarted follower in only one of three. */
    private static void assertGoesToTheSteadiest(int rounds, Handover handover) {
        LocalRouter leader = CLUSTER.leader();
        LocalRouter away = CLUSTER.follower();
        for (int round = 0; round < rounds; round++) {
            LocalRouter steady = third(leader, away);
            CLUSTER.kill(away);
            awaitTicks(leader);
            CLUSTER.start(away);
            awaitCatchUp(away, leader);
            assertThat(handover.by(leader))
                    .as("%s led, %s was away", leader.id(), away.id())
                    .isEqualTo(steady.id());
            away = leader;
            leader = steady;
        }
    }

    private static LocalRouter third(LocalRouter one, LocalRouter other) {
        return CLUSTER.routers().stream()
                .filter(router -> !List.of(one.id(), other.id()).contains(router.id()))
                .findFirst()
                .orElseThrow();
    }

    /** Gives the leader time to notice the stopped follower, however fast it restarts. */
    private static void awaitTicks(LocalRouter leader) {
        long before = CLUSTER.info(leader).log().committed();
        await("the leader's clock ticks").until(() -> CLUSTER.info(leader).log().committed() >= before + TICKS);
    }

    private static void awaitCatchUp(LocalRouter router, LocalRouter leader) {
        await(router.id() + " has applied what the leader has")
                .until(() -> CLUSTER.info(router).log().applied()
                        >= CLUSTER.info(leader).log().committed());
    }
}
