package io.peerlink.benchmarks.comparison;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.benchmarks.contention.Bench;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Three routers of a distribution, loaded by that distribution's own {@code peerlink bench} if it has the workload. */
final class PeerLinkCluster implements Contender {
    static final Path CHECKOUT = Path.of(System.getProperty("peerlink.checkout", ""), "bin/target/dist")
            .toAbsolutePath();

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Path distribution;
    private final LocalCluster routers;

    private @Nullable PeerLinkClient client;

    PeerLinkCluster(Path distribution, Path directory, boolean trims) {
        this.distribution = distribution;
        this.routers = LocalCluster.prepare(
                distribution, directory, 3, trims ? "retention.history = " + SHORT_HISTORY_SECONDS + "s" : "");
    }

    List<LocalRouter> routers() {
        return routers.routers();
    }

    @Override
    public void start() {
        routers.start();
    }

    @Override
    public void send() throws InterruptedException {
        if (client == null) {
            // The SDK backs off for seconds from a closed port. Poll the port instead, as the NATS probe does.
            Polling.until(
                    "a router's port",
                    PATIENCE,
                    () -> routers.servers().stream().anyMatch(PeerLinkCluster::isListening));

            client = PeerLinkClient.builder()
                    .servers(routers.servers())
                    .identity(Identity.generate("probe"))
                    .build();
        }
        client.send(OutgoingMessage.text("probe", "probe"));
    }

    private static boolean isListening(String address) {
        URI server = URI.create("tcp://" + address);
        try (Socket socket = new Socket(server.getHost(), server.getPort())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public ProcessBuilder generator(Load load, int warmUpSeconds, int seconds) {
        return new Bench(distribution, routers.servers(), Optional.empty())
                .process(load.workload(), seconds, warmUpSeconds, load.options());
    }

    @Override
    public ProcessHandle leader() {
        return ProcessHandle.of(routers.awaitLeader(PATIENCE).pid()).orElseThrow();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        routers.close();
        routers.delete();
    }
}
