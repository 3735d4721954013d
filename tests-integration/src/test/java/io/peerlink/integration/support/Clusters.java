package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import java.io.UncheckedIOException;
import java.time.Duration;

/** Starts the clusters of tests. {@link TestCluster} uses it, and so does a test that prepares a {@link LocalCluster} of its own. */
public final class Clusters {
    private Clusters() {}

    /** Makes the cluster's routers run in the test's JVM. */
    public static LocalCluster inThisJvm(LocalCluster cluster) {
        cluster.routers().forEach(router -> ClusterInternals.launchWith(router, RouterInJvm::start));
        return cluster;
    }

    /**
     * Starts every stopped router, waits until all serve clients in the newest log format, and returns the leader. Before that format is in
     * force, the routers refuse newer requests.
     */
    public static LocalRouter start(LocalCluster cluster) {
        cluster.start();
        for (LocalRouter router : cluster.routers()) {
            await("router " + router.id() + " serves clients in the newest log format")
                    .atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(100))
                    .failFast(
                            "a router exited; see the logs in " + cluster.directory(),
                            () -> !cluster.routers().stream().allMatch(LocalRouter::isRunning))
                    .until(() -> servesClients(router) && cluster.hasNewestFormat(router));
        }
        return cluster.awaitLeader(PATIENCE);
    }

    private static boolean servesClients(LocalRouter router) {
        try {
            return Scrape.get(router, "/readyz").body().contains("the router serves clients");
        } catch (UncheckedIOException notListeningYet) {
            return false;
        }
    }
}
