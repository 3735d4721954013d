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

    /**
     * @param clock monotonic
     */
    public AttachRateLimiter(Limits limits, LinearizableReads state, TimeMeter clock) {
        this.state = state;
        this.registrations = new KeyedRateLimiter<>(limits.registrationsPerSecond(), clock);
        this.sessions = new KeyedRateLimiter<>(limits.sessionsPerSecond(), clock);
    }

    /**
     * Whether an attach may go to the log, and then it is noted; or the rate that it goes beyond. What is registered is read from what
     * this router has applied: a leader has applied all that it acknowledged.
     *
     * @param remote the other end of its connection; null: not of the network, never limited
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
            // Nothing can get into the log, which is what this attach will be told.
            return true;
        }
    }
}
