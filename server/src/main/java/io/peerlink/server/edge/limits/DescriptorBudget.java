package io.peerlink.server.edge.limits;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.disk.Descriptors;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps client connections from using the file descriptors that storage, Raft, webhooks and probes need. When descriptors run short, it
 * closes the connections that have been idle longest. If none is idle, it refuses new ones. Thread-safe.
 */
public final class DescriptorBudget {
    private static final Logger LOGGER = LoggerFactory.getLogger(DescriptorBudget.class);

    /** Covers 64 connections to the monitoring port, and the files and Raft connections that can open between two counts. */
    private static final int RESERVE = 192;

    /** One for each concurrent post. */
    private static final int WEBHOOK_RESERVE = 500;

    /** The router's jars, event loops and Raft connections, and the most table files that RocksDB keeps open. */
    private static final int OWN_MAX = 300 + 1_024;

    /** Each search for idle connections visits all connections, so it closes this many. They may exceed the budget until they close. */
    private static final int CLOSED_AT_ONCE = 32;

    private static final long SEARCH_PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    /** A client whose connection has been idle for less time is probably about to use it. */
    private static final long IDLE_NANOS_MIN = Duration.ofSeconds(1).toNanos();

    /** Counting uses at most a hundredth of one thread's time. */
    private static final int COUNT_PAUSE_FACTOR = 100;

    /** The factor while the budget has more room than the router itself could take away. */
    private static final int RELAXED_PAUSE_FACTOR = 5_000;

    private final int limit;
    private final int reserve;
    private final IntSupplier openDescriptors;
    private final LongSupplier nanoTime;
    private final Set<Connection> connections = new HashSet<>();
    private int capacity;
    private int closing;
    private long nextSearchNanos;
    private long countedNanos;
    /** How long the last count took. */
    private long countNanos;

    /** One client connection. Its transport reports when it is idle, and when it has closed. */
    public final class Connection {
        private final Runnable disconnect;
        private volatile long idleSinceNanos = nanoTime.getAsLong();
        private volatile boolean idle = true;
        private boolean evicted;

        private Connection(Runnable disconnect) {
            this.disconnect = disconnect;
        }

        /** A connection is idle while it has no request, response or stream. Takes no lock. Call it on the connection's event loop. */
        public void setIdle(boolean isIdle) {
            if (isIdle != idle) {
                idleSinceNanos = nanoTime.getAsLong();
                idle = isIdle;
            }
        }

        public void closed() {
            release(this);
        }
    }

    private record Candidate(Connection connection, long idleNanos) {}

    /**
     * @param limit how many descriptors the process may have
     * @param reserve how many must stay free
     */
    DescriptorBudget(int limit, int reserve, IntSupplier openDescriptors, LongSupplier nanoTime) {
        this.limit = limit;
        this.reserve = reserve;
        this.openDescriptors = openDescriptors;
        this.nanoTime = nanoTime;
        this.capacity = limit;
        this.nextSearchNanos = nanoTime.getAsLong();
        this.countedNanos = nextSearchNanos;
    }

    /** Creates the budget of this process. It applies once {@link #refresh} has run. */
    public static DescriptorBudget of(ServerConfig config) {
        return new DescriptorBudget(Descriptors.limit(), reserve(config), Descriptors::open, System::nanoTime);
    }

    private static int reserve(ServerConfig config) {
        return RESERVE + (config.webhooks().allow().isEmpty() ? 0 : WEBHOOK_RESERVE);
    }

    /** Returns the descriptors that a router needs if it reaches its limits for sessions and unattached connections. */
    public static int needed(ServerConfig config) {
        return config.limits().sessions() + config.connections().unattached() + OWN_MAX + reserve(config);
    }

    /**
     * Admits a new connection, or returns empty to refuse it.
     *
     * @param disconnect closes the connection; must not block
     */
    public synchronized Optional<Connection> admit(Runnable disconnect) {
        if (connections.size() - closing >= capacity) {
            closeIdle();
        }
        if (connections.size() - closing >= capacity || connections.size() >= (long) capacity + CLOSED_AT_ONCE) {
            return Optional.empty();
        }
        Connection connection = new Connection(disconnect);
        connections.add(connection);
        return Optional.of(connection);
    }

    private synchronized void release(Connection connection) {
        if (connections.remove(connection) && connection.evicted) {
            closing--;
        }
    }

    /** Counts the descriptors that the rest of the process uses, and adapts the budget. One thread calls it periodically. */
    public void refresh() {
        long start = nanoTime.getAsLong();
        if (start - countedNanos < countNanos * (hasAmpleRoom() ? RELAXED_PAUSE_FACTOR : COUNT_PAUSE_FACTOR)) {
            return;
        }
        int before = size();
        int open = openDescriptors.getAsInt();
        countedNanos = nanoTime.getAsLong();
        countNanos = countedNanos - start;
        // A connection that opened or closed during the count must not seem to belong to the rest.
        resize(limit - Math.max(0, open - Math.max(before, size())));
    }

    private synchronized boolean hasAmpleRoom() {
        return capacity - connections.size() > 2 * OWN_MAX;
    }

    private synchronized int size() {
        return connections.size();
    }

    /** A low limit still leaves half of the available descriptors to clients. */
    private synchronized void resize(int available) {
        capacity = available - Math.min(reserve, available / 2);
        if (connections.size() - closing > capacity) {
            closeIdle();
        }
    }

    private void closeIdle() {
        long now = nanoTime.getAsLong();
        if (now - nextSearchNanos < 0) {
            return;
        }
        int excess = Math.max(0, connections.size() - closing - capacity);
        List<Candidate> longestIdle = connections.stream()
                .filter(connection -> connection.idle && !connection.evicted)
                .map(connection -> new Candidate(connection, now - connection.idleSinceNanos))
                .filter(candidate -> candidate.idleNanos() >= IDLE_NANOS_MIN)
                .sorted(Comparator.comparingLong(Candidate::idleNanos).reversed())
                .limit((long) excess + CLOSED_AT_ONCE)
                .toList();
        if (longestIdle.size() < CLOSED_AT_ONCE) {
            nextSearchNanos = now + SEARCH_PAUSE_NANOS;
        }
        LOGGER.warn(
                "only {} of {} file descriptors are left for clients, so the router closes idle connections and may refuse new ones; {}",
                capacity,
                limit,
                Descriptors.HINT);
        for (Candidate candidate : longestIdle) {
            candidate.connection().evicted = true;
            closing++;
            candidate.connection().disconnect.run();
        }
    }
}
