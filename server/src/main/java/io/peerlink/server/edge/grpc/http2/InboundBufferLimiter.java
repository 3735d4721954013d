package io.peerlink.server.edge.grpc.http2;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What all connections together take for requests that are not whole yet, or that nobody has read, and for calls beside the first of
 * each: gRPC keeps these for as long as the client likes, and counts a client's bytes, not its own. Beyond the limit the peer that takes most of it loses the connections on
 * which it does: honest ones take little each, also while they are read late. Strangers, who have nothing large to say, may take an
 * eighth. Of them the one whose request began first is cut off: an honest one is there within moments. Any thread.
 */
final class InboundBufferLimiter {
    private static final int STRANGERS_PART = 8;

    private final long bytesMax;
    private final AtomicLong held = new AtomicLong();
    private final AtomicLong heldByStrangers = new AtomicLong();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    /**
     * @param bytesMax 0: no limit
     */
    InboundBufferLimiter(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * A new connection.
     *
     * @param peer whose session is attached on it; once there, there for good
     * @param cut closes it, and hears what it held, with its peer's others that are cut off after it; any thread
     */
    Connection open(Supplier<Optional<String>> peer, LongConsumer cut) {
        Connection connection = new Connection(peer, cut);
        connections.add(connection);
        return connection;
    }

    /** Bytes that are held now. */
    long held() {
        return held.get();
    }

    private boolean isTooMuch() {
        return bytesMax > 0 && (held.get() > bytesMax || isTooMuchOfStrangers());
    }

    private boolean isTooMuchOfStrangers() {
        return heldByStrangers.get() > bytesMax / STRANGERS_PART;
    }

    /** Cuts off until what is left is within the limits. */
    private synchronized void makeRoom() {
        while (isTooMuch()) {
            List<Connection> worst = isTooMuchOfStrangers() ? oldestStranger() : ofLargestPeer();
            if (worst.isEmpty()) {
                return;
            }
            // Told to the first only: who shares the address pays for one, not for each.
            long bytes = worst.stream().mapToLong(each -> each.bytes).sum();
            for (Connection each : worst) {
                each.forget();
                each.cut.accept(bytes);
                bytes = 0;
            }
        }
    }

    private List<Connection> oldestStranger() {
        long now = System.nanoTime();
        return connections.stream()
                .filter(each -> each.bytes > 0 && each.peer == null)
                .min(Comparator.comparingLong(each -> each.sinceNanos - now))
                .stream()
                .toList();
    }

    private List<Connection> ofLargestPeer() {
        Map<String, Long> byPeer = new HashMap<>();
        for (Connection each : connections) {
            String peer = each.peer;
            if (peer != null) {
                byPeer.merge(peer, each.bytes, Long::sum);
            }
        }
        return byPeer.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(largest -> connections.stream()
                        .filter(each -> each.bytes > 0 && largest.getKey().equals(each.peer))
                        .toList())
                .orElse(List.of());
    }

    /** One connection's part. Guarded by itself. */
    final class Connection {
        private final Supplier<Optional<String>> attached;
        private final LongConsumer cut;
        /** Null: a stranger's. */
        private volatile @Nullable String peer;

        private volatile long bytes;
        private volatile long sinceNanos;
        private boolean gone;

        private Connection(Supplier<Optional<String>> attached, LongConsumer cut) {
            this.attached = attached;
            this.cut = cut;
        }

        /**
         * Says what it holds now. On the connection's event loop.
         *
         * @param since when the oldest of it began, as {@link System#nanoTime}
         */
        void holds(long now, long since) {
            // A stranger may have become a peer, and is judged by since when.
            if (now == bytes && (now == 0 || peer != null)) {
                return;
            }
            take(now, since);
            if (isTooMuch()) {
                makeRoom();
            }
        }

        private synchronized void take(long now, long since) {
            if (gone) {
                return;
            }
            if (peer == null) {
                peer = attached.get().orElse(null);
                if (peer != null) {
                    heldByStrangers.addAndGet(-bytes);
                }
            }
            sinceNanos = since;
            set(now);
        }

        /** It is gone, or about to be. */
        private synchronized void forget() {
            gone = true;
            set(0);
        }

        private void set(long now) {
            held.addAndGet(now - bytes);
            if (peer == null) {
                heldByStrangers.addAndGet(now - bytes);
            }
            bytes = now;
        }

        /** It is gone. */
        void close() {
            connections.remove(this);
            forget();
        }
    }
}
