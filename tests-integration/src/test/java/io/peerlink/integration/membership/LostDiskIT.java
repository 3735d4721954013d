package io.peerlink.integration.membership;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.SteadyLoad;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.server.identity.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Replaces routers under their own ids, with {@code join-when-empty}. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(6)
final class LostDiskIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().with("join-when-empty = true");

    @TempDir
    private Path aside;

    private final ClusterAdmin admin = new ClusterAdmin(CLUSTER.servers(), PATIENCE);

    /** Kills the router, and returns where its data now is. */
    private Path wipe(LocalRouter router) throws Exception {
        await("the others have met " + router.id()).ignoreExceptions().until(() -> isKnownToOthers(router));
        CLUSTER.kill(router);
        Files.writeString(router.log(), "");
        return Files.move(
                router.data(),
                Files.createTempDirectory(CLUSTER.directory(), "lost").resolve("data"));
    }

    private static boolean isKnownToOthers(LocalRouter router) throws IOException {
        String incarnation = DataDirectory.ownerOf(router.data()).orElseThrow().directoryId();
        for (LocalRouter other : CLUSTER.routers()) {
            if (!other.id().equals(router.id())
                    && !Files.readString(other.data().resolve("known-routers.properties"))
                            .contains(incarnation)) {
                return false;
            }
        }
        return true;
    }

    private static void awaitLog(LocalRouter router, String text) {
        await().untilAsserted(() -> assertThat(router.log()).content().contains(text));
    }

    private static void startEmpty(LocalRouter router) {
        router.start();
        awaitLog(router, "peerlink cluster replace " + router.id());
    }

    @Test
    void aWipedLeaderIsReplacedUnderItsIdUnderLoadWithNothingLost() throws Exception {
        LocalRouter lost = CLUSTER.leader();
        try (SteadyLoad load = SteadyLoad.start(CLUSTER, "wiped")) {
            load.awaitMore(30);
            wipe(lost);
            startEmpty(lost);
            load.awaitMore(30);
            assertThat(CLUSTER.info(lost).log().applied())
                    .as("entries applied before the replacement")
                    .isZero();

            CommandResult.run(
                            ShellProcess.prepare(CLUSTER.servers(), aside, "cluster", "replace", lost.id()),
                            aside,
                            new byte[0])
                    .assertStatus(0);

            assertThat(admin.replace(lost.id()))
                    .as("a repeated request")
                    .extracting(RouterAddress::routerId)
                    .containsExactly("n1", "n2", "n3");
            load.awaitMore(30);
            assertThat(admin.transferLeadership(Optional.of(lost.id()))).isEqualTo(lost.id());
            assertThat(CLUSTER.leader().id()).isEqualTo(lost.id());
            load.awaitMore(30);
            load.finish();
        }
        CLUSTER.awaitEqualDigests();
    }

    @Test
    @Tag("long")
    void anEmptyRouterDoesNotVoteAsItsPredecessor() throws Exception {
        LocalRouter survivor = CLUSTER.leader();
        LocalRouter lost = CLUSTER.follower();
        wipe(lost);
        LocalRouter down = CLUSTER.follower();
        CLUSTER.kill(down);
        startEmpty(lost);

        awaitLog(survivor, "no leader for 10 s");
        assertThat(CLUSTER.info(survivor).leader()).isEmpty();
        assertThat(CLUSTER.info(lost).log().applied()).isZero();

        CLUSTER.start(down);
        admin.replace(lost.id());
        CLUSTER.awaitEqualDigests();
    }

    @Test
    @Tag("long")
    void aReplacementCanBeReplacedAndItsOldDiskIsRefused() throws Exception {
        LocalRouter router = CLUSTER.follower();
        wipe(router);
        startEmpty(router);
        admin.replace(router.id());
        Path predecessor = wipe(router);
        startEmpty(router);
        admin.replace(router.id());

        Path current = wipe(router);
        Files.move(predecessor, router.data());
        router.start();
        assertThat(router.exitStatus()).isEqualTo(4);

        Files.move(router.data(), predecessor);
        Files.move(current, router.data());
        CLUSTER.start(router);
        CLUSTER.awaitEqualDigests();
    }

    @Test
    void aRemovedRouterIsAddedAgainUnderItsId() throws Exception {
        LocalRouter router = CLUSTER.follower();
        wipe(router);
        admin.remove(router.id());
        startEmpty(router);

        assertThat(admin.add(new RouterAddress(router.id(), router.clientAddress(), router.raftAddress())))
                .hasSize(3);
        CLUSTER.awaitEqualDigests();
    }

    @Test
    @Tag("long")
    void anEmptyMajorityDoesNotFoundASecondCluster() throws Exception {
        try (LocalCluster cluster = LocalCluster.prepare(Distribution.home(), aside, 3, "join-when-empty = true")) {
            List<LocalRouter> empty = cluster.routers().subList(0, 2);
            empty.forEach(LocalRouter::start);

            for (LocalRouter router : empty) {
                awaitLog(router, "waiting to hear from n3");
                assertThat(Scrape.get(router, "/healthz").statusCode()).isEqualTo(200);
            }
            await().during(Duration.ofSeconds(5))
                    .until(() -> empty.stream().noneMatch(router -> Files.exists(router.data())));

            Clusters.start(cluster);
        }
    }
}
