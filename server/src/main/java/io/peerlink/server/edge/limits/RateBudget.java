package io.peerlink.server.edge.limits;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket for one peer, with a burst of one second. It can be overdrawn, because a frame's cost is known only after it has been
 * read. The peer must then wait until the debt is repaid. Thread-safe.
 */
final class RateBudget {
    private final Bucket bucket;
    private final long perSecond;

    /** @param clock a monotonic clock */
    RateBudget(long perSecond, TimeMeter clock) {
        this.perSecond = perSecond;
        this.bucket = Bucket.builder()
                .addLimit(limit -> limit.capacity(perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                .withCustomTimePrecision(clock)
                .build();
    }

    void take(long amount) {
        if (amount > 0) {
            bucket.consumeIgnoringRateLimits(amount);
        }
    }

    /** Returns the nanoseconds until the debt is repaid, or 0 if there is none. */
    long owedNanos() {
        long available = bucket.getAvailableTokens();
        return available >= 0 ? 0 : (long) ((double) -available / perSecond * TimeUnit.SECONDS.toNanos(1));
    }
}
