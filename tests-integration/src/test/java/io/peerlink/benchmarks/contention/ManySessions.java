package io.peerlink.benchmarks.contention;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code tests-integration/benchmarks/many-sessions}. */
@Command(
        name = "many-sessions",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        description = {
            "Attaches idle peers to a new three-router cluster, and kills the leader.",
            "Prints the leader's memory per session, and the time until the peers have reattached."
        })
public final class ManySessions implements Callable<Integer> {
    /** All peers share one address, so the limits per address are lifted. */
    private static final String CONFIG = """
            limits { sessions = 1000000, registrations-per-second = 0 }
            connections { per-address = 1000000, unattached-per-address = 1000000 }
            connections { new-per-second = 0, unattached-per-minute = 0 }
            """;

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int CONNECTING_THREADS = 32;

    @Option(names = "--peers", defaultValue = "1000", description = "number of online peers")
    private int peers;

    @Option(
            names = "--shared-connections",
            description = "let up to 50 peers share a connection, as the SDK does by default")
    private boolean sharedConnections;

    @Option(names = "--distribution", defaultValue = "bin/target/dist", description = "the routers' distribution")
    private Path distribution = Path.of("");

    private final Queue<PeerLinkClient> clients = new ConcurrentLinkedQueue<>();

    /** The time of each peer's first attach after the kill. */
    private final Map<Integer, Long> reattachedNanos = new ConcurrentHashMap<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ManySessions()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = LocalCluster.prepare(
                distribution.toAbsolutePath(), Files.createTempDirectory("peerlink-sessions-"), 3, CONFIG);
        try (cluster) {
            cluster.start();
            RouterMemory memory = new RouterMemory(cluster.awaitLeader(PATIENCE).pid());
            long emptyKib = memory.residentKib();
            attachAll(cluster.servers());
            LocalRouter leader = cluster.awaitLeader(PATIENCE);
            if (leader.pid() != memory.pid()) {
                throw new IllegalStateException("the leader changed while the peers attached; run again");
            }
            System.out.printf("Resident memory per session: %d KiB%n", (memory.residentKib() - emptyKib) / peers);
            failOver(leader);
            clients.parallelStream().forEach(PeerLinkClient::close);
        }
        cluster.delete();
        return 0;
    }

    private void attachAll(List<String> servers) {
        ForkJoinPool threads = new ForkJoinPool(CONNECTING_THREADS);
        try {
            threads.submit(() -> IntStream.range(0, peers).parallel().forEach(peer -> attach(servers, peer)))
                    .join();
        } finally {
            threads.shutdownNow();
        }
    }

    private void attach(List<String> servers, int peer) {
        PeerLinkClient client = PeerLinkClient.builder()
                .servers(servers)
                .identity(Identity.generate("peer-" + peer))
                .connectTimeout(PATIENCE)
                .ownConnection(!sharedConnections)
                .connectionListener(event -> {
                    if (event instanceof ConnectionEvent.Attached) {
                        reattachedNanos.putIfAbsent(peer, System.nanoTime());
                    }
                })
                .build()
                .connect();
        clients.add(client);
        client.subscribe(message -> {});
    }

    private void failOver(LocalRouter leader) throws InterruptedException {
        Polling.until("the first attach of every peer", PATIENCE, () -> reattachedNanos.size() == peers);
        reattachedNanos.clear();
        long killed = System.nanoTime();
        leader.kill();
        Polling.until("the return of every peer", PATIENCE, () -> reattachedNanos.size() == peers);
        long[] millis = reattachedNanos.values().stream()
                .mapToLong(nanos -> (nanos - killed) / 1_000_000)
                .sorted()
                .toArray();
        System.out.printf(
                "Reattached after the kill: first %d ms, half %d ms, all %d ms%n",
                millis[0], millis[peers / 2], millis[peers - 1]);
    }
}
