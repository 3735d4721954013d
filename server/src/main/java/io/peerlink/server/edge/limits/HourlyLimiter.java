package io.peerlink.server.edge.limits;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Limits how often something happens for each key in an hour. Above {@value #KEYS_MAX} keys, the least used are forgotten. Thread-safe. */
public final class HourlyLimiter {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int KEYS_MAX = 20_000;

    private final int perHour;
    private final Cache<Object, Bucket> byKey = Caffeine.newBuilder()
            .expireAfterAccess(HOUR)
            .maximumSize(KEYS_MAX)
            .executor(Runnable::run)
            .build();

    public HourlyLimiter(int perHour) {
        this.perHour = perHour;
    }

    /** Returns the key for a client. */
    public static Object keyOf(@Nullable SocketAddress remote) {
        return Optional.ofNullable(NetworkAddress.of(remote));
    }

    /** Takes one of the key's turns. Returns 0, or if none is left, the milliseconds until the next. */
    public long take(Object key) {
        ConsumptionProbe probe = byKey.get(key, _ -> bucket()).tryConsumeAndReturnRemaining(1);
        return probe.isConsumed() ? 0 : 1 + TimeUnit.NANOSECONDS.toMillis(probe.getNanosToWaitForRefill());
    }

    private Bucket bucket() {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(perHour).refillGreedy(perHour, HOUR))
                .withNanosecondPrecision()
                .build();
    }
}
