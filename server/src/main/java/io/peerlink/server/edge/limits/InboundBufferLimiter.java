package io.peerlink.server.edge.limits;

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
 * A router-wide memory budget for partly received requests, unread requests, and the calls that are not sessions.
 *
 * <p>gRPC retains these for as long as the client likes, and counts only the client's bytes, not its own overhead. Over
 * the limit, the peer that holds the most loses its connections that hold memory. Well-behaved peers hold little, even
 * while they are throttled.
 *
 * <p>Unattached connections send nothing large and may use one eighth of the budget. Over that share, the one with the
 * oldest request is closed, because a legitimate request completes quickly. Thread-safe.
 */
public final class InboundBufferLimiter {
    private static final int UNATTACHED_DIVISOR = 8;

    private final long bytesMax;
    private final AtomicLong held = new AtomicLong();
    private final AtomicLong heldByUnattached = new AtomicLong();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    /** @param bytesMax the budget; 0 for no limit */
    public InboundBufferLimiter(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Starts accounting for a connection.
     *
     * @param peer supplies the peer attached on the connection; once present, it never changes
     * @param disconnect closes the connection, on any thread. It receives the total bytes of the connections evicted together, or 0 for all
     *     but the first of them.
     */
    public Connection open(Supplier<Optional<String>> peer, LongConsumer disconnect) {
        Connection connection = new Connection(peer, disconnect);
        connections.add(connection);
        return connection;
    }

    /** Returns the bytes currently held. */
    public long held() {
        return held.get();
    }

    private boolean isOverLimit() {
        return bytesMax > 0 && (held.get() > bytesMax || isOverUnattachedLimit());
    }

    private boolean isOverUnattachedLimit() {
        return heldByUnattached.get() > bytesMax / UNATTACHED_DIVISOR;
    }

    /** Closes connections until the usage is within the limits. */
    private synchronized void evict() {
        while (isOverLimit()) {
            List<Connection> victims = isOverUnattachedLimit() ? oldestUnattached() : ofLargestPeer();
            if (victims.isEmpty()) {
                return;
            }
            // Report the total to the first connection only, so that a shared address is penalized once.
            long bytes = victims.stream().mapToLong(each -> each.bytes).sum();
            for (Connection each : victims) {
                each.release();
                each.disconnect.accept(bytes);
                bytes = 0;
            }
        }
    }

    private List<Connection> oldestUnattached() {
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

    /** The memory account of one connection. Guarded by its own lock. */
    public final class Connection {
        private final Supplier<Optional<String>> attached;
        private final LongConsumer disconnect;
        /** Null while the connection is unattached. */
        private volatile @Nullable String peer;

        private volatile long bytes;
        private volatile long sinceNanos;
        private boolean released;

        private Connection(Supplier<Optional<String>> attached, LongConsumer disconnect) {
            this.attached = attached;
            this.disconnect = disconnect;
        }

        /**
         * Updates the bytes that the connection holds. Call it on the connection's event loop.
         *
         * @param since the {@link System#nanoTime} at which the oldest of these bytes arrived
         */
        public void holds(long now, long since) {
            // Always update an unattached connection that holds memory: it may have attached, and its timestamp decides
            // the eviction order.
            if (now == bytes && (now == 0 || peer != null)) {
                return;
            }
            update(now, since);
            if (isOverLimit()) {
                evict();
            }
        }

        private synchronized void update(long now, long since) {
            if (released) {
                return;
            }
            if (peer == null) {
                peer = attached.get().orElse(null);
                if (peer != null) {
                    heldByUnattached.addAndGet(-bytes);
                }
            }
            sinceNanos = since;
            set(now);
        }

        /** Releases the account of a connection that is closed or about to be. */
        private synchronized void release() {
            released = true;
            set(0);
        }

        private void set(long now) {
            held.addAndGet(now - bytes);
            if (peer == null) {
                heldByUnattached.addAndGet(now - bytes);
            }
            bytes = now;
        }

        /** Stops accounting for a closed connection. */
        public void close() {
            connections.remove(this);
            release();
        }
    }
}
