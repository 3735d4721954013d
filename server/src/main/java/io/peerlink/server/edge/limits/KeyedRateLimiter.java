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
    /** More than it takes a bucket to be full again. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(2 * BURST_SECONDS);

    private static final int KEYS_MAX = 20_000;

    private final int perSecond;
    private final TimeMeter clock;
    private final Cache<K, Bucket> byKey = Caffeine.newBuilder()
            .expireAfterAccess(IDLE_MAX)
            .maximumSize(KEYS_MAX)
            // No thread for so little.
            .executor(Runnable::run)
            .build();

    /**
     * @param perSecond 0: no limit
     * @param clock monotonic
     */
    KeyedRateLimiter(int perSecond, TimeMeter clock) {
        this.perSecond = perSecond;
        this.clock = clock;
    }

    boolean isUnlimited() {
        return perSecond == 0;
    }

    /** Notes one more for this key; false, and then nothing is noted, if it is too much. */
    boolean take(K key) {
        return isUnlimited() || byKey.get(key, any -> bucket(perSecond, clock)).tryConsume(1);
    }

    /** Takes back one that was noted for this key. */
    void refund(K key) {
        Bucket bucket = byKey.getIfPresent(key);
        if (bucket != null) {
            bucket.addTokens(1);
        }
    }

    /**
     * Takes half a second's worth from this key, also what is not there: it owes then, at most as much as a full bucket holds, and
     * has nothing until that has come in.
     */
    void charge(K key) {
        if (!isUnlimited()) {
            Bucket bucket = byKey.get(key, any -> bucket(perSecond, clock));
            long most = bucket.getAvailableTokens() + (long) BURST_SECONDS * perSecond;
            if (most > 0) {
                bucket.consumeIgnoringRateLimits(Math.min(most, (perSecond + 1) / 2));
            }
        }
    }

    /** Keys that are remembered. */
    long size() {
        byKey.cleanUp();
        return byKey.estimatedSize();
    }

    private static Bucket bucket(int perSecond, TimeMeter clock) {
        return bucket(perSecond, BURST_SECONDS, clock);
    }

    /** So many a second, and so many seconds' worth at once. */
    public static Bucket bucket(int perSecond, int burstSeconds, TimeMeter clock) {
        return Bucket.builder()
                .addLimit(limit ->
                        limit.capacity((long) burstSeconds * perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                .withCustomTimePrecision(clock)
                .build();
    }
}
