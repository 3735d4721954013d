package io.peerlink.integration.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.integration.support.RouterProcesses;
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

/** Leaders are killed, restarted and paused while clients exchange messages. A paused leader's connections stay open. */
@Tag("parallel")
@RouterProcesses(3)
final class FailoverIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    @Test
    void nothingIsLostOrDuplicatedWhenTwoLeadersAreKilledInARow() {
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
    void rollingRestartCausesNoClientErrors() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "rolling")) {
            List<LocalRouter> routers = CLUSTER.routers();
            for (LocalRouter router : routers) {
                load.awaitMore(30);
                CLUSTER.restartGracefully(router);
                CLUSTER.leader();
            }
            load.awaitMore(30);
            load.finish();
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    @Tag("extended")
    void clientsLeaveAPausedLeaderWhichCausesNoDuplicatesOnResume() {
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "frozen")) {
            load.awaitMore(50);
            LocalRouter frozen = CLUSTER.leader();
            CLUSTER.pause(frozen);
            CLUSTER.leaderOtherThan(frozen);
            load.awaitMore(80);
            CLUSTER.resume(frozen);
            load.awaitMore(50);
            load.finish();
            await("the resumed router becomes a follower")
                    .until(() -> CLUSTER.info(frozen).role() == RouterInfo.Role.FOLLOWER);
            assertThat(CLUSTER.leader().id()).isNotEqualTo(frozen.id());
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    @Tag("extended")
    void aRouterThatCannotWriteItsVoteHalts() throws IOException {
        LocalRouter frozen = CLUSTER.leader();
        List<LocalRouter> others =
                CLUSTER.routers().stream().filter(router -> router != frozen).toList();
        for (LocalRouter other : others) {
            Files.createDirectories(voteTempFile(other).resolve("in the way"));
        }
        CLUSTER.pause(frozen);
        await("a candidate halts").until(() -> !others.stream().allMatch(LocalRouter::isRunning));
        assertThat(others).filteredOn(other -> !other.isRunning()).allMatch(other -> other.exitStatus() == 72);
        others.forEach(CLUSTER::kill);
        for (LocalRouter other : others) {
            Files.delete(voteTempFile(other).resolve("in the way"));
            Files.delete(voteTempFile(other));
            other.start();
        }
        CLUSTER.leaderOtherThan(frozen);
    }

    /** Returns the temporary file to which a router writes a vote before it renames it. */
    private static Path voteTempFile(LocalRouter router) throws IOException {
        try (Stream<Path> files = Files.walk(router.data())) {
            return files.filter(file -> file.endsWith("raft-meta"))
                    .findFirst()
                    .orElseThrow()
                    .resolveSibling("raft-meta.tmp");
        }
    }
}
