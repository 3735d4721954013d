package io.peerlink.server.edge.notification;

import java.time.Duration;

/** The pause after consecutive failures. It doubles each time. Thread-safe. */
final class Backoff {
    private static final long FIRST_MS = 2_000;
    private static final Duration RETRY_AFTER_MAX = Duration.ofHours(1);

    private final long longestMs;
    private int failures;
    private long untilMs;

    Backoff(Duration longest) {
        this.longestMs = longest.toMillis();
    }

    synchronized long untilMs() {
        return untilMs;
    }

    /** Counts a failure, unless it belongs to an attempt from before the current pause. Returns the end of the pause. */
    synchronized long failed(long nowMs, Duration retryAfter) {
        if (nowMs >= untilMs) {
            untilMs = nowMs + Math.min(FIRST_MS << Math.min(failures++, 20), longestMs);
        }
        untilMs = Math.max(untilMs, nowMs + Math.min(retryAfter.toMillis(), RETRY_AFTER_MAX.toMillis()));
        return untilMs;
    }

    synchronized void succeeded() {
        failures = 0;
        untilMs = 0;
    }
}
