package io.peerlink.server.submit;

import java.util.concurrent.TimeUnit;

/**
 * Spaces small batches by 1.5 times the mean commit latency, so that more commands share one entry.
 *
 * <p>Much of an entry's cost is the same for one command as for ten. The delay is short when commits are fast, and grows when CPU time is
 * scarce, where it saves the most. When the network dominates the latency, the delay is pure overhead, of at most one sixth of the total
 * time.
 *
 * <p>A sender that waits for each outcome gains nothing from the delay. After a wait in which no command arrives, the next batches skip the
 * delay, and their number doubles each time.
 *
 * <p>Not thread-safe: guarded by the batcher's lock.
 */
final class AdaptiveLinger {
    /** The batches that skip the delay after the first empty wait. It is small, because irregular traffic causes occasional empty waits. */
    static final int SKIPS_MIN = 2;
    /** The most batches that skip the delay. At this interval, the cost of one wait is negligible. */
    static final int SKIPS_MAX = 1_024;
    /** A shorter wait would take less time than waking a thread. */
    static final long WAIT_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(50);
    /** Caps each latency sample, so that a stall does not slow down later batches. */
    static final long LATENCY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);
    /** The approximate number of entries in the moving average. */
    private static final int AVERAGE_WINDOW = 8;

    private long lastNanos;
    /** The moving average of the commit latency. */
    private long commitLatencyNanos;
    /** The number of batches that skip the delay before the next wait. */
    private int skipsLeft;

    private int nextSkips = SKIPS_MIN;

    /** Records that an entry was submitted at this {@link System#nanoTime}. */
    void onSubmitted(long nowNanos) {
        lastNanos = nowNanos;
    }

    /** Records the commit latency of an entry. */
    void onApplied(long nanos) {
        commitLatencyNanos += (Math.min(nanos, LATENCY_NANOS_MAX) - commitLatencyNanos) / AVERAGE_WINDOW;
    }

    /** Returns how long the next batch should wait for more commands, or 0 to submit it now. Call it once per batch. */
    long waitNanos(long nowNanos) {
        if (skipsLeft > 0) {
            skipsLeft--;
            return 0;
        }
        long interval = commitLatencyNanos + commitLatencyNanos / 2;
        // Cap the wait at the interval, because lastNanos is arbitrary before the first entry.
        long remaining = Math.min(interval, lastNanos + interval - nowNanos);
        return remaining < WAIT_NANOS_MIN ? 0 : remaining;
    }

    /** Records how many commands arrived during a wait. */
    void onWaited(int newCommands) {
        if (newCommands > 0) {
            nextSkips = SKIPS_MIN;
        } else {
            skipsLeft = nextSkips;
            nextSkips = Math.min(SKIPS_MAX, 2 * nextSkips);
        }
    }
}
