package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Leaders are killed, restarted and frozen (SIGSTOP: their connections stay open and silent) while clients talk. */
@Tag("parallel")
final class FailoverIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    @Test
    void nothingIsLostOrDoubledWhenTwoLeadersAreKilledInARow() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "twice")) {
            load.awaitMore(50);
            LocalRouter first = CLUSTER.leader();
            CLUSTER.kill(first);
            LocalRouter second = CLUSTER.leaderOtherThan(first);
            load.awaitMore(50);
            CLUSTER.start(first);
            CLUSTER.kill(second);
            CLUSTER.leaderOtherThan(second);
            load.awaitMore(50);
            CLUSTER.start(second);
            load.finish();
            assertThat(load.peers().mapToLong(TestPeer::losses).sum())
                    .as("only connection listeners saw it")
                    .isPositive();
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    @Tag("long")
    void aRollingRestartGoesUnnoticed() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "rolling")) {
            List<LocalRouter> routers = CLUSTER.routers();
            for (LocalRouter router : routers) {
                load.awaitMore(30);
                CLUSTER.restartOrderly(router);
                CLUSTER.leader();
            }
            load.awaitMore(30);
            load.finish();
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    void clientsMoveOnAndTheThawedLeaderDoublesNothing() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "frozen")) {
            load.awaitMore(50);
            LocalRouter frozen = CLUSTER.leader();
            CLUSTER.pause(frozen);
            CLUSTER.leaderOtherThan(frozen);
            load.awaitMore(80);
            CLUSTER.resume(frozen);
            load.awaitMore(50);
            load.finish();
            await("the thawed router follows")
                    .atMost(TestCluster.PATIENCE)
                    .until(() -> CLUSTER.info(frozen).role() == RouterInfo.Role.FOLLOWER);
            assertThat(CLUSTER.leader().id()).isNotEqualTo(frozen.id());
        }
        CLUSTER.awaitEqualDigests();
    }

    /** An election of Ratis ends for good when the disk refuses the vote, as a full one does for a while. */
    @Test
    @Tag("long")
    void votesThatCouldNotBeWrittenDelayALeaderAndDoNotPreventOne() throws IOException {
        LocalRouter frozen = CLUSTER.leader();
        List<LocalRouter> others =
                CLUSTER.routers().stream().filter(router -> router != frozen).toList();
        for (LocalRouter other : others) {
            Files.createDirectories(beingWritten(other).resolve("in the way"));
        }
        CLUSTER.pause(frozen);
        for (LocalRouter other : others) {
            await("the vote of " + other.id() + " cannot be written")
                    .atMost(TestCluster.PATIENCE)
                    .until(() -> Files.readString(other.log()).contains("Failed, state=RUNNING"));
        }
        for (LocalRouter other : others) {
            Files.delete(beingWritten(other).resolve("in the way"));
            Files.delete(beingWritten(other));
        }
        CLUSTER.leaderOtherThan(frozen);
    }

    /** What Ratis writes a vote to, before it takes the place of the last one. */
    private static Path beingWritten(LocalRouter router) throws IOException {
        try (Stream<Path> files = Files.walk(router.data())) {
            return files.filter(file -> file.endsWith("raft-meta"))
                    .findFirst()
                    .orElseThrow()
                    .resolveSibling("raft-meta.tmp");
        }
    }
}
