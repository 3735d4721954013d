package io.peerlink.server.edge.limits;

import com.google.protobuf.ByteString;
import io.github.bucket4j.TimeMeter;
import io.peerlink.server.config.ServerConfig.Limits;
import io.peerlink.server.edge.AttachLimit;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Limits the rate of attaches, because every attach writes a log entry on all routers, even if it is rejected.
 *
 * <p>An attach with a registered name and its key is charged to the peer. Any other attach is charged to the remote
 * address, so knowing a peer's name is not enough to use up its quota. Thread-safe, but must not be called on an event
 * loop.
 */
public final class AttachRateLimiter {
    private final LinearizableReads state;
    private final KeyedRateLimiter<InetAddress> registrations;
    private final KeyedRateLimiter<String> sessions;

    public AttachRateLimiter(Limits limits, LinearizableReads state) {
        this(limits, state, TimeMeter.SYSTEM_NANOTIME);
    }

    /** @param clock a monotonic clock */
    public AttachRateLimiter(Limits limits, LinearizableReads state, TimeMeter clock) {
        this.state = state;
        this.registrations = new KeyedRateLimiter<>(limits.registrationsPerSecond(), clock);
        this.sessions = new KeyedRateLimiter<>(limits.sessionsPerSecond(), clock);
    }

    /**
     * Charges an attach to its rate limit. Returns the limit that it exceeds, or empty if it is admitted. Registrations are read from the
     * applied state, which on a leader includes everything that it has acknowledged.
     *
     * @param remote the client's address; null for a connection without a socket, which is never limited
     */
    public Optional<AttachLimit> admit(@Nullable SocketAddress remote, String name, ByteString publicKey) {
        if (NetworkAddress.of(remote) == null || (registrations.isUnlimited() && sessions.isUnlimited())) {
            return Optional.empty();
        }
        return isRegistered(name, publicKey) ? admitPeer(remote, name) : admitAddress(remote);
    }

    /** Charges a session to a peer that is known to be authentic. */
    public Optional<AttachLimit> admitPeer(@Nullable SocketAddress remote, String name) {
        return NetworkAddress.of(remote) == null || sessions.take(name)
                ? Optional.empty()
                : Optional.of(AttachLimit.SESSIONS);
    }

    /** Charges a registration, or an attach with an unknown key, to its address. */
    public Optional<AttachLimit> admitAddress(@Nullable SocketAddress remote) {
        InetAddress address = NetworkAddress.of(remote);
        return address == null || registrations.take(address)
                ? Optional.empty()
                : Optional.of(AttachLimit.REGISTRATIONS);
    }

    private boolean isRegistered(String name, ByteString publicKey) {
        try {
            return state.read(view -> view.peerKeys(name)
                    .filter(keys -> keys.identityKey().equals(publicKey))
                    .isPresent());
        } catch (LogUnavailableException e) {
            // The log is unavailable, so the attach will fail with that error anyway.
            return true;
        }
    }
}
