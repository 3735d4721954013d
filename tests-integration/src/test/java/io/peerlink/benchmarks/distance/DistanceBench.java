package io.peerlink.benchmarks.distance;

import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.RouterInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures sends and queries at the leader and at a follower, with a delay between the routers. */
@Command(name = "distance", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class DistanceBench implements Callable<Integer> {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration NEAR = Duration.ofMillis(2);
    private static final int BODY_BYTES = 100_000;
    private static final int STATE_MEGABYTES = 200;

    @Option(names = "--round-trip-ms", description = "round-trip time between routers")
    private int roundTripMs = 80;

    @Option(
            names = "--remote-follower",
            description = "put only the measured follower that far away, and the others 2 ms apart")
    private boolean remoteFollower;

    @Option(names = "--rate", description = "calls per second")
    private int rate = 200;

    @Option(names = "--warmup", description = "seconds of load before the measurements")
    private int warmUpSeconds = 20;

    @Option(names = "--seconds", description = "length of each measurement")
    private int seconds = 10;

    @Option(
            names = "--endure",
            description = "instead, send a checkpoint under this many seconds of load, and fail after any election")
    private int endureSeconds;

    @Option(names = "--peerlink", description = "the distribution of the routers")
    private Path distribution = Path.of("bin/target/dist");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DistanceBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (BenchCluster bench =
                new BenchCluster(distribution.toAbsolutePath(), Map.of(), 0, "raft.keep-entries = 100", false, false)) {
            LocalCluster cluster = bench.routers();
            LocalRouter leader = cluster.router("n1");
            LocalRouter follower = cluster.router("n2");
            bench.separate((from, to) -> remoteFollower && !from.equals(follower) && !to.equals(follower)
                    ? NEAR
                    : Duration.ofMillis(roundTripMs));
            bench.start(PATIENCE);
            ClusterAdmin admin = new ClusterAdmin(cluster.servers(), PATIENCE);
            if (!cluster.awaitLeader(PATIENCE).equals(leader)) {
                admin.transferLeadership(Optional.of(leader.id()));
            }
            long term = info(cluster, leader).term();
            if (endureSeconds > 0) {
                endure(bench, admin, leader, follower);
            } else {
                measure(leader, follower);
            }
            if (info(cluster, leader).term() != term) {
                throw new IllegalStateException("there was an election");
            }
            System.out.println("no election");
            bench.markSuccessful();
        }
        return 0;
    }

    private void measure(LocalRouter leader, LocalRouter follower) {
        try (OpenLoad atLeader = new OpenLoad(leader);
                OpenLoad atFollower = new OpenLoad(follower)) {
            for (OpenLoad load : List.of(atLeader, atFollower)) {
                load.run(OpenLoad::send, rate, Duration.ofSeconds(warmUpSeconds).dividedBy(4));
                load.run(
                        OpenLoad::query, rate, Duration.ofSeconds(warmUpSeconds).dividedBy(4));
            }
            print("send at the leader", atLeader, OpenLoad::send);
            print("send at a follower", atFollower, OpenLoad::send);
            print("query at the leader", atLeader, OpenLoad::query);
            print("query at a follower", atFollower, OpenLoad::query);
        }
    }

    private void print(String label, OpenLoad load, Function<PeerLinkClient, CompletableFuture<?>> call) {
        long[] nanos = load.run(call, rate, Duration.ofSeconds(seconds));
        double p50 = nanos[nanos.length / 2] / 1e6;
        double p99 = nanos[nanos.length * 99 / 100] / 1e6;
        System.out.printf(
                "%-20s p50 %6.1f ms, p99 %6.1f ms; in round trips %.2f and %.2f%n",
                label, p50, p99, p50 / roundTripMs, p99 / roundTripMs);
    }

    private void endure(BenchCluster bench, ClusterAdmin admin, LocalRouter leader, LocalRouter follower)
            throws InterruptedException {
        LocalCluster cluster = bench.routers();
        try (OpenLoad load = new OpenLoad(leader)) {
            CompletableFuture<long[]> sends = CompletableFuture.supplyAsync(
                    () -> load.run(OpenLoad::send, rate, Duration.ofSeconds(endureSeconds)));
            follower.kill();
            fill(bench);
            admin.checkpoint(leader.clientAddress());
            RouterInfo.LogState offered = info(cluster, leader).log();
            long start = System.nanoTime();
            follower.start();
            Polling.until(
                    "the follower to catch up",
                    PATIENCE,
                    () -> cluster.info(follower)
                            .filter(info -> info.log().applied() >= offered.committed())
                            .isPresent());
            if (info(cluster, follower).log().checkpoint() != offered.checkpoint()) {
                throw new IllegalStateException("the follower caught up without the leader's checkpoint");
            }
            System.out.printf(
                    "a follower started and installed a checkpoint of %d MB in %.1f s%n",
                    STATE_MEGABYTES, (System.nanoTime() - start) / 1e9);
            System.out.printf("%,d sends in %d s%n", sends.join().length, endureSeconds);
        }
    }

    private static void fill(BenchCluster bench) {
        Random random = new Random(1);
        try (PeerLinkClient filler = bench.connect("filler", PATIENCE)) {
            List<CompletableFuture<?>> sends = new ArrayList<>();
            for (long bytes = 0; bytes < STATE_MEGABYTES * 1_000_000L; bytes += BODY_BYTES) {
                byte[] body = new byte[BODY_BYTES];
                random.nextBytes(body);
                sends.add(filler.sendAsync(OutgoingMessage.bytes("filler", body, "application/octet-stream")));
            }
            sends.forEach(CompletableFuture::join);
        }
    }

    private static RouterInfo info(LocalCluster cluster, LocalRouter router) {
        return cluster.info(router).orElseThrow();
    }
}
