package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.Erasure;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A router's newest checkpoint after a purge still has that purge pending, which is what a restart sees first. */
@Tag("parallel")
@Tag("extended")
final class RestartAfterPurgeIT {
    @TempDir
    private Path directory;

    /** The router that is down keeps the purge pending, so that the test does not depend on the speed of a replay. */
    @Test
    void aRouterDoesNotRepeatAPurgeThatItHasFinished() throws IOException {
        try (LocalCluster cluster = Clusters.inThisJvm(
                LocalCluster.prepare(Distribution.home(), directory, 3, "").withWeb())) {
            LocalRouter leader = Clusters.start(cluster);
            List<LocalRouter> followers = cluster.routers().stream()
                    .filter(router -> !router.equals(leader))
                    .toList();
            LocalRouter restarted = followers.getFirst();
            LocalRouter absent = followers.getLast();
            ClusterAdmin admin = new ClusterAdmin(List.of(leader.clientAddress()), PATIENCE);
            WebClient.of(leader).register("ann");
            absent.stop();
            admin.erasePeer("ann", true);
            await().atMost(LONG_PATIENCE)
                    .until(() -> admin.erasure("ann").waitingFor().equals(List.of(absent.id())));

            restarted.stop();
            Clusters.start(cluster);

            await().atMost(LONG_PATIENCE).until(() -> admin.erasure("ann").state() == Erasure.State.PURGED);
            assertThat(Files.readAllLines(restarted.log()))
                    .filteredOn(line -> line.contains("purging what was deleted"))
                    .hasSize(1);
        }
    }
}
