package io.peerlink.benchmarks.distance;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Peers on one router that make calls at random times, whether or not earlier calls have returned. */
final class OpenLoad implements AutoCloseable {
    private static final int PEERS = 20;

    private final List<PeerLinkClient> peers;
    private final Random random = new Random(1);

    OpenLoad(LocalRouter router) {
        peers = IntStream.range(0, PEERS)
                .parallel()
                .mapToObj(number -> PeerLinkClient.builder()
                        .servers(router.clientAddress())
                        .identity(Identity.generate(router.id() + "-" + number))
                        .build()
                        .connect())
                .toList();
    }

    static CompletableFuture<?> send(PeerLinkClient peer) {
        return peer.sendAsync(OutgoingMessage.text(peer.name(), "x".repeat(100)));
    }

    static CompletableFuture<?> query(PeerLinkClient peer) {
        return peer.groups();
    }

    /** Returns the sorted latencies in nanoseconds. Throws if a call fails. */
    long[] run(Function<PeerLinkClient, CompletableFuture<?>> call, int perSecond, Duration duration) {
        List<CompletableFuture<Long>> latencies = new ArrayList<>();
        long start = System.nanoTime();
        for (long next = start;
                next - start < duration.toNanos();
                next += (long) (random.nextExponential() * 1e9 / perSecond)) {
            long due = next;
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            latencies.add(call.apply(peers.get(random.nextInt(PEERS))).thenApply(any -> System.nanoTime() - due));
        }
        return latencies.stream().mapToLong(CompletableFuture::join).sorted().toArray();
    }

    @Override
    public void close() {
        CompletableFuture.allOf(peers.stream().map(PeerLinkClient::closeAsync).toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
