package io.peerlink.server.edge.limits;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.TimeMeter;
import io.peerlink.server.config.ServerConfig.Limits;
import java.time.Duration;
import java.util.Optional;

/**
 * Holds the {@link PeerQuota} of each peer.
 *
 * <p>A quota outlives its sessions, so attaching again does not reset it. It is evicted one minute after the peer's
 * last request. Thread-safe.
 */
public final class PeerQuotas {
    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    private final Limits limits;
    private final TimeMeter clock;
    private final Cache<String, PeerQuota> byPeer;

    public PeerQuotas(Limits limits) {
        this(limits, TimeMeter.SYSTEM_NANOTIME);
    }

    /** @param clock a monotonic clock */
    public PeerQuotas(Limits limits, TimeMeter clock) {
        this.limits = limits;
        this.clock = clock;
        this.byPeer = Caffeine.newBuilder()
                .expireAfterAccess(IDLE_MAX)
                // Cache maintenance is too cheap to need another thread.
                .executor(Runnable::run)
                .maximumSize(2L * limits.sessions())
                .build();
    }

    public PeerQuota of(String peer) {
        return limits.sendsPerSecond() == 0 && limits.deliveriesPerSecond() == 0
                ? PeerQuota.UNLIMITED
                : byPeer.get(
                        peer,
                        _ -> new PeerQuota(
                                budget(limits.sendsPerSecond()),
                                budget(limits.deliveriesPerSecond()),
                                budget(limits.sendsPerSecond())));
    }

    /** Returns the quota of a peer that has used this router recently. */
    public Optional<PeerQuota> find(String peer) {
        return Optional.ofNullable(byPeer.getIfPresent(peer));
    }

    private Optional<RateBudget> budget(int perSecond) {
        return perSecond == 0 ? Optional.empty() : Optional.of(new RateBudget(perSecond, clock));
    }
}
