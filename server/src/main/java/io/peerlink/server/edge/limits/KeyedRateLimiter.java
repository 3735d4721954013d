package io.peerlink.server.edge.limits;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;

/**
 * A rate limiter with one token bucket per key, such as an address or a peer.
 *
 * <p>Each bucket allows a burst of {@value #BURST_SECONDS} seconds. Idle keys expire, and above {@value #KEYS_MAX} keys
 * the least used are evicted. A new bucket starts full. Thread-safe.
 */
public final class KeyedRateLimiter<K> {
    private static final int BURST_SECONDS = 10;
    /** Longer than a bucket needs to refill. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(2 * BURST_SECONDS);

    private static final int KEYS_MAX = 20_000;

    private final int perSecond;
    private final TimeMeter clock;
    private final Cache<K, Bucket> byKey = Caffeine.newBuilder()
            .expireAfterAccess(IDLE_MAX)
            .maximumSize(KEYS_MAX)
            // Cache maintenance is too cheap to need another thread.
            .executor(Runnable::run)
            .build();

    /**
     * @param perSecond the rate; 0 for no limit
     * @param clock a monotonic clock
     */
    KeyedRateLimiter(int perSecond, TimeMeter clock) {
        this.perSecond = perSecond;
        this.clock = clock;
    }

    boolean isUnlimited() {
        return perSecond == 0;
    }

    /** Consumes one token for the key. Returns false, and consumes nothing, if none is available. */
    boolean take(K key) {
        return isUnlimited() || byKey.get(key, _ -> bucket(perSecond, clock)).tryConsume(1);
    }

    /** Returns one token to the key's bucket. */
    void refund(K key) {
        Bucket bucket = byKey.getIfPresent(key);
        if (bucket != null) {
            bucket.addTokens(1);
        }
    }

    /**
     * Charges the key half a second's worth of tokens, even if that overdraws its bucket. The debt is capped at the bucket's capacity, and
     * the key is refused until the debt is repaid.
     */
    void charge(K key) {
        if (!isUnlimited()) {
            Bucket bucket = byKey.get(key, _ -> bucket(perSecond, clock));
            long most = bucket.getAvailableTokens() + (long) BURST_SECONDS * perSecond;
            if (most > 0) {
                bucket.consumeIgnoringRateLimits(Math.min(most, (perSecond + 1) / 2));
            }
        }
    }

    /** Returns the number of tracked keys. */
    long size() {
        byKey.cleanUp();
        return byKey.estimatedSize();
    }

    private static Bucket bucket(int perSecond, TimeMeter clock) {
        return bucket(perSecond, BURST_SECONDS, clock);
    }

    /** Creates a token bucket with the given rate and a capacity of {@code burstSeconds} at that rate. */
    public static Bucket bucket(int perSecond, int burstSeconds, TimeMeter clock) {
        return Bucket.builder()
                .addLimit(limit ->
                        limit.capacity((long) burstSeconds * perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                .withCustomTimePrecision(clock)
                .build();
    }
}
