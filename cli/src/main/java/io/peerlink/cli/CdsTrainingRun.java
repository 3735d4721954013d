package io.peerlink.cli;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The training run for class data sharing (JEP 310 and 350), which {@code peerlink-server optimize} executes.
 *
 * <p>It starts a cluster, sends a message and stops, so that the JVM can archive the loaded classes. Routers and
 * commands that start from the archive need about half the CPU time to start.
 */
public final class CdsTrainingRun {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private CdsTrainingRun() {}

    /** @param args the distribution directory, and the path of the router's archive. This JVM writes the command line's archive itself. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("peerlink-rehearsal");
        RouterPlacement archiving = new RouterPlacement(
                RouterPlacement.LOOPBACK.host(),
                List.of(),
                Map.of("PEERLINK_JAVA_OPTS", "-Xlog:disable -XX:ArchiveClassesAtExit=" + args[1]));
        LocalCluster cluster = LocalCluster.prepare(
                        Path.of(args[0]),
                        directory,
                        List.of(archiving, RouterPlacement.LOOPBACK, RouterPlacement.LOOPBACK),
                        "")
                .withWeb();
        try (cluster) {
            cluster.start();
            exercise(cluster, directory);
            cluster.stop();
        }
        cluster.delete();
    }

    private static void exercise(LocalCluster cluster, Path directory) throws IOException, InterruptedException {
        cluster.awaitLeader(TIMEOUT);
        LocalRouter archiving = cluster.routers().get(0);
        String servers = String.join(",", cluster.servers());
        try (PeerLinkClient client = PeerLinkClient.builder()
                .servers(cluster.servers())
                .identity(Identity.generate("rehearsal"))
                .endToEnd(directory)
                .connectTimeout(TIMEOUT)
                .build()
                .connect()) {
            ClusterAdmin admin = new ClusterAdmin(cluster.servers(), TIMEOUT);
            Polling.until(archiving.id() + "'s lead", TIMEOUT, () -> tryMakeLeader(archiving, admin));
            CompletableFuture<Void> received = new CompletableFuture<>();
            client.subscribe(message -> received.complete(null));
            client.keyPublished().join();
            client.sendAsync(OutgoingMessage.text("rehearsal", "hello").sealed())
                    .join();
            received.join();
        }
        // Loads the classes that serve an HTTP request.
        URI.create("http://" + archiving.webAddress() + "/v1/cluster")
                .toURL()
                .openStream()
                .close();
        PeerLinkCli.execute("cluster", "status", "--servers", servers);
        // Loads the classes of every command.
        PeerLinkCli.execute("help");
    }

    /** Returns true if the router is now the leader. The transfer fails while the router is still starting. */
    private static boolean tryMakeLeader(LocalRouter router, ClusterAdmin admin) {
        try {
            return admin.transferLeadership(Optional.of(router.id())).equals(router.id());
        } catch (PeerLinkException e) {
            if (e.retryable()) {
                return false;
            }
            throw e;
        }
    }
}
