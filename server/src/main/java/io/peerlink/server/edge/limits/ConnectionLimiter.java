package io.peerlink.server.edge.limits;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.peerlink.server.config.ServerConfig.Connections;
import io.peerlink.server.edge.ConnectionCloseReason;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Admission control for client connections.
 *
 * <p>Tracks, per address, the open connections, the unattached ones (those without a session yet) and the rate of new
 * ones. Memory is bounded by the open connections and by {@link KeyedRateLimiter}. Thread-safe; the lock is held only
 * briefly.
 */
public final class ConnectionLimiter {
    /**
     * An unattached connection cannot be evicted for this long, which gives it time to attach. This also bounds the rate at which clients
     * that reconnect after each eviction are admitted.
     */
    private static final long GRACE_NANOS = Duration.ofSeconds(4).toNanos();

    private final Connections limits;
    private final TrustedProxies proxies;
    private final TimeMeter clock;
    private final KeyedRateLimiter<InetAddress> rates;
    /** The rate of unattached connections from all addresses. A connection that attaches gets its token refunded. */
    private final Bucket unattachedRate;
    /** A per-address reserve for when that rate is exhausted, so that a few addresses cannot lock out new clients from the others. */
    private final KeyedRateLimiter<InetAddress> reservePerAddress;

    private final Map<InetAddress, Set<SocketAddress>> open = new HashMap<>();
    /** Ordered oldest first. */
    private final Map<SocketAddress, Unattached> unattached = new LinkedHashMap<>();
    /** Maps each attached connection to the first peer that attached on it. */
    private final Map<InetAddress, Map<SocketAddress, String>> attached = new HashMap<>();

    /** The client behind each connection of a proxy that has reported one. */
    private final Map<SocketAddress, SocketAddress> proxied = new ConcurrentHashMap<>();

    /** The number of sessions on each connection that has any, by the client's address. */
    private final Map<SocketAddress, Integer> sessions = new ConcurrentHashMap<>();

    /** @param forwarded whether an HTTP proxy opened the connection; see {@link #readmitForwarded} */
    private record Unattached(long sinceNanos, Runnable disconnect, boolean forwarded) {}

    public ConnectionLimiter(Connections limits) {
        this(limits, TimeMeter.SYSTEM_NANOTIME);
    }

    /** @param clock a monotonic clock */
    ConnectionLimiter(Connections limits, TimeMeter clock) {
        this.limits = limits;
        this.proxies = new TrustedProxies(limits.trustedProxies());
        this.clock = clock;
        this.rates = new KeyedRateLimiter<>(limits.newPerSecond(), clock);
        int perMinute = limits.unattachedPerMinute() == 0 ? Integer.MAX_VALUE : limits.unattachedPerMinute();
        this.unattachedRate = Bucket.builder()
                .addLimit(limit -> limit.capacity(perMinute).refillGreedy(perMinute, Duration.ofMinutes(1)))
                .withCustomTimePrecision(clock)
                .build();
        this.reservePerAddress = new KeyedRateLimiter<>(1, clock);
    }

    /**
     * Admits and tracks a new connection, or returns the reason to refuse it. If there are too many unattached connections, the new one
     * evicts the oldest. Legitimate clients attach quickly, so idle connections cannot lock them out.
     *
     * @param disconnect closes the connection; must not block
     */
    public synchronized Optional<ConnectionCloseReason> admit(SocketAddress remote, Runnable disconnect) {
        InetAddress address = NetworkAddress.of(remote);
        if (address == null) {
            return Optional.empty();
        }
        int total = open.getOrDefault(address, Set.of()).size();
        int known = attached.getOrDefault(address, Map.of()).size();
        // A trusted proxy carries many clients. Any rate limit on it would let one of them lock out the others.
        boolean perAddress = !proxies.isSourceOf(remote);
        if (perAddress && total >= limits.perAddress()) {
            return Optional.of(ConnectionCloseReason.TOO_MANY);
        }
        if (perAddress && total - known >= limits.unattachedPerAddress()) {
            return Optional.of(ConnectionCloseReason.TOO_MANY_UNATTACHED);
        }
        boolean full = unattached.size() >= limits.unattached();
        if (full && now() - unattached.values().iterator().next().sinceNanos() < GRACE_NANOS) {
            return Optional.of(ConnectionCloseReason.UNATTACHED);
        }
        if (perAddress && !rates.take(address)) {
            return Optional.of(ConnectionCloseReason.TOO_FAST);
        }
        if (perAddress && !unattachedRate.tryConsume(1) && !reservePerAddress.take(address)) {
            return Optional.of(ConnectionCloseReason.UNATTACHED_TOO_FAST);
        }
        if (full) {
            Iterator<Unattached> oldest = unattached.values().iterator();
            oldest.next().disconnect().run();
            oldest.remove();
        }
        open.computeIfAbsent(address, _ -> new HashSet<>()).add(remote);
        unattached.put(remote, new Unattached(now(), disconnect, false));
        return Optional.empty();
    }

    /**
     * Reassigns a proxy's admitted connection to the client that the proxy reported, with the checks of {@link #admit}. Afterwards, pass
     * the client's address to {@link #attached}, and the proxy's to the other methods. A refused connection is no longer tracked, so the
     * caller must close it.
     */
    public synchronized Optional<ConnectionCloseReason> readmit(
            SocketAddress proxy, SocketAddress client, Runnable disconnect) {
        closed(proxy);
        Optional<ConnectionCloseReason> refusal = admit(client, disconnect);
        if (refusal.isEmpty()) {
            proxied.put(proxy, client);
        }
        return refusal;
    }

    /**
     * Like {@link #readmit}, for a request through an HTTP proxy, which may reuse the connection for another client. Such
     * a proxy may also open a connection for each request, so one that authenticates does not count as a new connection.
     */
    public synchronized Optional<ConnectionCloseReason> readmitForwarded(
            SocketAddress proxy, SocketAddress client, Runnable disconnect) {
        Optional<ConnectionCloseReason> refusal = readmit(proxy, client, disconnect);
        if (refusal.isEmpty()) {
            unattached.replace(client, new Unattached(now(), disconnect, true));
        }
        return refusal;
    }

    /** Returns the address of the client on a connection, which differs from the connection's behind a proxy. */
    public SocketAddress clientAddress(SocketAddress remote) {
        return proxied.getOrDefault(remote, remote);
    }

    /** Refunds the tokens that the connection used from the rates of unattached connections. */
    private void leaveUnattached(SocketAddress remote, InetAddress address) {
        Unattached left = unattached.remove(remote);
        if (left != null && !proxies.isSourceOf(remote)) {
            unattachedRate.addTokens(1);
            reservePerAddress.refund(address);
            if (left.forwarded()) {
                rates.refund(address);
            }
        }
    }

    private long now() {
        return clock.currentTimeNanos();
    }

    /** Records that a session of the peer attached on the connection. */
    public synchronized void attached(@Nullable SocketAddress remote, String peer) {
        InetAddress address = NetworkAddress.of(remote);
        if (remote != null
                && address != null
                && open.getOrDefault(address, Set.of()).contains(remote)) {
            attached.computeIfAbsent(address, _ -> new HashMap<>()).putIfAbsent(remote, peer);
            leaveUnattached(remote, address);
        }
    }

    /** Adds 1 for a session that attached, or -1 for one that ended. The two calls may come in either order. */
    public void countSessions(@Nullable SocketAddress client, int change) {
        if (client != null) {
            sessions.merge(client, change, (count, added) -> count + added == 0 ? null : count + added);
        }
    }

    /** Returns the number of sessions on the connection. Takes no lock. */
    public int sessions(SocketAddress connection) {
        return sessions.getOrDefault(clientAddress(connection), 0);
    }

    /** Stops tracking a closed connection. */
    public synchronized void closed(SocketAddress connection) {
        SocketAddress remote = clientAddress(connection);
        proxied.remove(connection);
        InetAddress address = NetworkAddress.of(remote);
        if (address != null) {
            unattached.remove(remote);
            open.computeIfPresent(
                    address, (_, ofAddress) -> ofAddress.remove(remote) && ofAddress.isEmpty() ? null : ofAddress);
            attached.computeIfPresent(
                    address,
                    (_, ofAddress) -> ofAddress.remove(remote) != null && ofAddress.isEmpty() ? null : ofAddress);
        }
    }

    /**
     * Penalizes the address of a connection that was closed for abuse, by half a second's worth of new connections. Otherwise the client
     * could reconnect at once and get fresh per-connection limits.
     */
    public void misbehaved(SocketAddress remote) {
        InetAddress address = NetworkAddress.of(clientAddress(remote));
        if (address != null) {
            rates.charge(address);
        }
    }

    /** Returns the first peer that attached on the connection, or empty if it is unattached. */
    public synchronized Optional<String> peer(SocketAddress connection) {
        SocketAddress remote = clientAddress(connection);
        InetAddress address = NetworkAddress.of(remote);
        return address == null
                ? Optional.empty()
                : Optional.ofNullable(attached.getOrDefault(address, Map.of()).get(remote));
    }

    /** Returns the total number of open connections. */
    synchronized int size() {
        return open.values().stream().mapToInt(Set::size).sum();
    }
}
