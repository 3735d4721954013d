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
     * For which a stranger keeps its place however many come: time to attach. It also bounds how many of those who come again as soon as
     * they are cut off cost more than being closed.
     */
    private static final long GRACE_NANOS = Duration.ofSeconds(4).toNanos();

    private final Connections limits;
    private final TrustedProxies proxies;
    private final TimeMeter clock;
    private final KeyedRateLimiter<InetAddress> rates;
    /** Of all addresses; one that attaches was no stranger, and gives back what it took. */
    private final Bucket unattachedRate;
    /** What an address has when those are used up: strangers of a few cannot keep out the others' newcomers. */
    private final KeyedRateLimiter<InetAddress> reservePerAddress;

    private final Map<InetAddress, Set<SocketAddress>> open = new HashMap<>();
    /** The oldest first. */
    private final Map<SocketAddress, Unattached> unattached = new LinkedHashMap<>();
    /** With the first peer whose session was attached there. */
    private final Map<InetAddress, Map<SocketAddress, String>> attached = new HashMap<>();

    /** The client behind each connection of a proxy that has reported one. */
    private final Map<SocketAddress, SocketAddress> proxied = new ConcurrentHashMap<>();

    /** @param forwarded whether an HTTP proxy opened the connection; see {@link #readmitForwarded} */
    private record Unattached(long sinceNanos, Runnable disconnect, boolean forwarded) {}

    public ConnectionLimiter(Connections limits) {
        this(limits, TimeMeter.SYSTEM_NANOTIME);
    }

    /**
     * @param clock monotonic
     */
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
     * Notes a new connection; or says why it may not be, and then nothing is noted. Among too many strangers it takes the place of the one
     * that has been here for longest: who means to attach does so within moments, so newcomers get in whoever holds connections.
     *
     * @param disconnect closes the connection, and waits for nothing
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
        open.computeIfAbsent(address, any -> new HashSet<>()).add(remote);
        unattached.put(remote, new Unattached(now(), disconnect, false));
        return Optional.empty();
    }

    /**
     * Moves an admitted connection of a proxy to the client that the proxy has reported, like {@link #admit}. From then
     * on, {@link #attached} takes the client's address, and the other methods take the proxy's. A refused
     * connection is no longer tracked, so the caller must close it.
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

    /** The address of the client on a connection, which differs from the connection's behind a proxy. */
    public SocketAddress clientAddress(SocketAddress remote) {
        return proxied.getOrDefault(remote, remote);
    }

    /** Refunds what the connection took from the rates of unattached connections. */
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

    /** Notes that a session of the peer is attached on the connection. */
    public synchronized void attached(@Nullable SocketAddress remote, String peer) {
        InetAddress address = NetworkAddress.of(remote);
        if (remote != null
                && address != null
                && open.getOrDefault(address, Set.of()).contains(remote)) {
            attached.computeIfAbsent(address, any -> new HashMap<>()).putIfAbsent(remote, peer);
            leaveUnattached(remote, address);
        }
    }

    /** Notes that the connection is gone. */
    public synchronized void closed(SocketAddress connection) {
        SocketAddress remote = clientAddress(connection);
        proxied.remove(connection);
        InetAddress address = NetworkAddress.of(remote);
        if (address != null) {
            unattached.remove(remote);
            open.computeIfPresent(address, (any, there) -> there.remove(remote) && there.isEmpty() ? null : there);
            attached.computeIfPresent(
                    address, (any, there) -> there.remove(remote) != null && there.isEmpty() ? null : there);
        }
    }

    /**
     * Notes that the connection was closed for what it brought. That costs its address half a second's worth of new connections: one
     * that is made again at once would begin with a full allowance again.
     */
    public void misbehaved(SocketAddress remote) {
        InetAddress address = NetworkAddress.of(clientAddress(remote));
        if (address != null) {
            rates.charge(address);
        }
    }

    /** Whose connection it is: the first peer's whose session was attached on it; empty: a stranger's. */
    public synchronized Optional<String> peer(SocketAddress connection) {
        SocketAddress remote = clientAddress(connection);
        InetAddress address = NetworkAddress.of(remote);
        return address == null
                ? Optional.empty()
                : Optional.ofNullable(attached.getOrDefault(address, Map.of()).get(remote));
    }

    /** Open connections of all addresses. */
    synchronized int size() {
        return open.values().stream().mapToInt(Set::size).sum();
    }
}
