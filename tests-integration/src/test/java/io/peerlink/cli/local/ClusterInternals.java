package io.peerlink.cli.local;

import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The operations on a {@link LocalCluster} that only tests need. */
public final class ClusterInternals {
    /** A digest reads the whole state. */
    private static final Duration DIGEST_LIMIT = Duration.ofMinutes(1);

    private ClusterInternals() {}

    /** Sets the operator that signs the cluster's queries. The routers' configuration must list it. */
    public static LocalCluster operatedBy(Identity operator, LocalCluster cluster) {
        cluster.operator = Optional.of(operator);
        return cluster;
    }

    /** Sets how a router is started, from its next start. */
    public static void launchWith(LocalRouter router, RouterLauncher launcher) {
        router.launcher = launcher;
    }

    /** Configures an additional router without starting it. The configurations of the existing routers do not change. */
    public static LocalRouter prepareRouter(LocalCluster cluster, String id, RouterPlacement place) {
        cluster.prepareRouters(List.of(id), List.of(place));
        return cluster.router(id);
    }

    /** Returns a router's status and digest, or empty if it does not respond. */
    public static Optional<RouterInfo> digest(LocalCluster cluster, LocalRouter router) {
        try (ClusterClient client = cluster.client(DIGEST_LIMIT)) {
            return Optional.of(client.routerWithDigest(router.clientAddress()));
        } catch (PeerLinkException e) {
            return Optional.empty();
        }
    }

    /** Queries each running router. The queries run in parallel, because the leader's tick appends an entry every second. */
    public static List<RouterInfo> digests(LocalCluster cluster) {
        ExecutorService executor = Executors.newCachedThreadPool();
        try {
            List<CompletableFuture<Optional<RouterInfo>>> responses = cluster.routers().stream()
                    .filter(LocalRouter::isRunning)
                    .map(router -> CompletableFuture.supplyAsync(() -> digest(cluster, router), executor))
                    .toList();
            return responses.stream()
                    .map(CompletableFuture::join)
                    .flatMap(Optional::stream)
                    .toList();
        } finally {
            executor.shutdown();
        }
    }
}
