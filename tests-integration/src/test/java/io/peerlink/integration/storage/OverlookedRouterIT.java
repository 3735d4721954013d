package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.server.backup.Restore;
import io.peerlink.server.config.ConfigLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator restores a cluster, and leaves some routers of the old one running. */
@Tag("parallel")
@Tag("long")
@RouterProcesses(4)
final class OverlookedRouterIT {
    private static final int NOT_WELCOME = 4;

    @TempDir
    private Path scratch;

    @Test
    void aListenerStopsWithoutAnsweringFromTheLostHistory() throws IOException {
        try (LocalCluster cluster = prepare(1, 1)) {
            LocalRouter listener = cluster.router("n2");
            awaitReady(listener);

            restore(cluster, List.of(cluster.router("n1")), List.of(listener));

            assertThat(listener.log()).content().contains("another history");
        }
    }

    @Test
    void aVoterAndAnAddedListenerStopNoRestoredVoter() throws IOException {
        try (LocalCluster cluster = prepare(3, 0)) {
            LocalRouter listener =
                    ClusterInternals.prepareRouter(cluster, "l4", RouterPlacement.LOOPBACK.asListener(true));
            listener.join();
            await().until(() -> cluster.info(listener).isPresent());
            new ClusterAdmin(cluster.servers(), PATIENCE)
                    .add(new RouterAddress("l4", listener.clientAddress(), listener.raftAddress(), true));
            awaitReady(listener);
            List<LocalRouter> restored = List.of(cluster.router("n1"), cluster.router("n2"));
            String entry = "{ id = l4, client = \"%s\", raft = \"%s\", role = listener }"
                    .formatted(listener.clientAddress(), listener.raftAddress());
            for (LocalRouter voter : restored) {
                Files.writeString(
                        voter.config(),
                        Files.readString(voter.config()).replace("routers = [", "routers = [" + entry + ","));
            }

            restore(cluster, restored, List.of(cluster.router("n3"), listener));
        }
    }

    private LocalCluster prepare(int voters, int listeners) {
        LocalCluster cluster = LocalCluster.prepare(
                Distribution.home(),
                scratch,
                RouterPlacement.LOOPBACK.times(voters, listeners),
                "raft { election-timeout-min = 1s, election-timeout-max = 2s }");
        Clusters.start(cluster);
        return cluster;
    }

    /** Restores a backup that lacks the last registration, and checks that only the overlooked routers stop. */
    private void restore(LocalCluster cluster, List<LocalRouter> restored, List<LocalRouter> overlooked)
            throws IOException {
        register("founder", cluster.servers());
        Path backup = scratch.resolve("backup");
        new ClusterAdmin(cluster.servers(), PATIENCE).backup(backup);
        register("latecomer", cluster.servers());
        restored.forEach(LocalRouter::kill);
        for (LocalRouter router : restored) {
            Files.move(router.data(), scratch.resolve(router.id() + ".old"));
            Restore.run(ConfigLoader.load(Optional.of(router.config()), Map.of()), backup, false, false);
        }
        await().until(() -> overlooked.stream().noneMatch(OverlookedRouterIT::isReady));

        restored.forEach(LocalRouter::start);

        await().failFast(() -> {
                    assertThat(restored).as("the restored voters run").allMatch(LocalRouter::isRunning);
                    assertThat(overlooked).as("no old router is ready").noneMatch(OverlookedRouterIT::isReady);
                })
                .until(() -> overlooked.stream().noneMatch(LocalRouter::isRunning));
        assertThat(overlooked).allMatch(router -> router.exitStatus() == NOT_WELCOME);
        restored.forEach(OverlookedRouterIT::awaitReady);
        register("latecomer", restored.stream().map(LocalRouter::clientAddress).toList());
    }

    /** Registers a name with a new key, which fails if the routers know the name. */
    private static void register(String name, List<String> servers) {
        PeerLinkClient.builder()
                .servers(servers)
                .identity(Identity.generate(name))
                .connectTimeout(PATIENCE)
                .build()
                .connect()
                .close();
    }

    /** A new cluster refuses listeners until its leader has heard from every voter and has raised the log format. */
    private static void awaitReady(LocalRouter router) {
        await(router.id() + " is ready").until(() -> isReady(router));
    }

    private static boolean isReady(LocalRouter router) {
        try {
            return Scrape.get(router, "/readyz").statusCode() == 200;
        } catch (UncheckedIOException e) {
            return false;
        }
    }
}
