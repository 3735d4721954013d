package io.peerlink.cli.bench.load;

import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.Identity;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Connects the peers of one benchmark run. Their names have a random prefix, so that runs do not affect each other. */
final class BenchPeers {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int CONNECTING_THREADS = 32;

    private final List<String> servers;
    private final RouterTrust trust;
    private final boolean ownConnections;
    private final String prefix = "bench-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + "-";

    BenchPeers(List<String> servers, RouterTrust trust) {
        this(servers, trust, false);
    }

    private BenchPeers(List<String> servers, RouterTrust trust, boolean ownConnections) {
        this.servers = servers;
        this.trust = trust;
        this.ownConnections = ownConnections;
    }

    /** Returns other peers, which each have a dedicated connection, as peers in separate processes do. */
    BenchPeers withOwnConnections() {
        return new BenchPeers(servers, trust, true);
    }

    String name(String suffix) {
        return prefix + suffix;
    }

    /** Returns the names of the peers that {@link #connectEach} connects. */
    List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> name("p" + i)).toList();
    }

    /** Connects {@code count} peers on several threads. {@code action} receives each client, and must close it eventually. */
    void connectEach(int count, Consumer<PeerLinkClient> action) {
        ExecutorService threads = Executors.newFixedThreadPool(CONNECTING_THREADS);
        AtomicInteger next = new AtomicInteger();
        Runnable connecting = () -> {
            for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                action.accept(connect("p" + i));
            }
        };
        try {
            IntStream.range(0, CONNECTING_THREADS)
                    .mapToObj(i -> CompletableFuture.runAsync(connecting, threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
    }

    PeerLinkClient connect(String suffix) {
        return PeerLinkClient.builder()
                .servers(servers)
                .trust(trust)
                .ownConnection(ownConnections)
                .identity(Identity.generate(name(suffix)))
                .maxInFlight(LoadBench.UNSETTLED_MAX)
                .maxBufferedBytes(Long.MAX_VALUE)
                .connectTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .agent("peerlink-bench")
                .build()
                .connect();
    }
}
