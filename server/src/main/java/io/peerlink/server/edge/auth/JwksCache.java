package io.peerlink.server.edge.auth;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The downloaded keys of one issuer.
 *
 * <p>A JWT with a cached key never waits: an old key set is refreshed in the background. Any other JWT waits for a
 * download, without holding a thread. Anyone can present such a JWT, so downloads are spaced and waiters are bounded.
 * A key counts as unknown only after a download that started when the JWT arrived. Thread-safe.
 */
final class JwksCache {
    static final Duration REFRESH_AFTER = Duration.ofMinutes(5);
    static final Duration DISCARD_AFTER = Duration.ofHours(1);
    static final Duration DOWNLOAD_INTERVAL = Duration.ofSeconds(5);
    static final Duration BACKGROUND_RETRY = Duration.ofSeconds(30);
    static final int WAITERS_MAX = 1_000;
    private static final int KEYS_MAX = 32;
    private static final Logger LOGGER = LoggerFactory.getLogger(JwksCache.class);

    private final String issuer;
    private final Supplier<CompletableFuture<String>> download;
    private final LongSupplier nanoTime;

    private List<JwtKey> keys = List.of();
    private long loadedNanos;
    private long attemptedNanos;
    private boolean failing;
    private int waiters;
    /** Completes when the latest download has been processed. It never fails. */
    private CompletableFuture<?> latest = CompletableFuture.completedFuture(null);

    JwksCache(String issuer, Supplier<CompletableFuture<String>> download, LongSupplier nanoTime) {
        this.issuer = issuer;
        this.download = download;
        this.nanoTime = nanoTime;
        this.attemptedNanos = nanoTime.getAsLong() - BACKGROUND_RETRY.toNanos();
    }

    /** Starts a download if the keys are missing or old. */
    synchronized void refreshIfDue() {
        long now = nanoTime.getAsLong();
        if (keys.isEmpty() || isOld(now)) {
            var _ = startDownload(now, BACKGROUND_RETRY);
        }
    }

    private boolean isOld(long now) {
        return now - loadedNanos >= REFRESH_AFTER.toNanos();
    }

    /** Returns false if a download is in flight, or the previous one started less than {@code spacing} ago. */
    private boolean startDownload(long now, Duration spacing) {
        if (!latest.isDone() || now - attemptedNanos < spacing.toNanos()) {
            return false;
        }
        attemptedNanos = now;
        latest = download.get().thenApply(JwksCache::parse).handle(this::downloaded);
        return true;
    }

    /** Returns the keys that match, which may be none. Fails with a retryable {@link JwtException} if that is unknown. */
    synchronized CompletableFuture<List<JwtKey>> find(Predicate<JwtKey> matches) {
        long now = nanoTime.getAsLong();
        if (now - loadedNanos >= DISCARD_AFTER.toNanos()) {
            keys = List.of();
        }
        List<JwtKey> cached = keys.stream().filter(matches).toList();
        boolean started = (cached.isEmpty() || isOld(now)) && startDownload(now, DOWNLOAD_INTERVAL);
        if (!cached.isEmpty()) {
            return CompletableFuture.completedFuture(cached);
        }
        if (waiters >= WAITERS_MAX) {
            return CompletableFuture.failedFuture(JwtException.keysUnavailable());
        }
        waiters++;
        return latest.thenApply(done -> afterDownload(matches, started));
    }

    private synchronized List<JwtKey> afterDownload(Predicate<JwtKey> matches, boolean startedForThisJwt) {
        waiters--;
        List<JwtKey> found = keys.stream().filter(matches).toList();
        if (found.isEmpty() && (failing || !startedForThisJwt)) {
            throw JwtException.keysUnavailable();
        }
        return found;
    }

    private synchronized boolean downloaded(@Nullable List<JwtKey> loaded, @Nullable Throwable failure) {
        if (loaded != null) {
            if (failing || !loaded.equals(keys)) {
                LOGGER.info("loaded {} signature keys of JWT issuer {}", loaded.size(), issuer);
            }
            keys = loaded;
            loadedNanos = nanoTime.getAsLong();
        } else if (!failing) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            LOGGER.warn("cannot download the keys of JWT issuer {}: {}", issuer, String.valueOf(cause));
        }
        failing = loaded == null;
        return failing;
    }

    /** Skips unusable keys, as RFC 7517 recommends. A set without a usable key counts as a failed download. */
    static List<JwtKey> parse(String json) {
        try {
            Map<String, Object>[] members = JSONObjectUtils.getJSONObjectArray(JSONObjectUtils.parse(json), "keys");
            if (members == null) {
                throw new ParseException("no keys", 0);
            }
            List<JwtKey> usable = Arrays.stream(members)
                    .filter(Objects::nonNull)
                    .flatMap(member -> JwtKey.of(member).stream())
                    .limit(KEYS_MAX)
                    .toList();
            if (usable.isEmpty()) {
                throw new IllegalArgumentException("the key set has no usable signature key");
            }
            return usable;
        } catch (ParseException e) {
            throw new IllegalArgumentException("the response is not a JSON Web Key Set", e);
        }
    }
}
