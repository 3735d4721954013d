package io.peerlink.server.submit;

import java.util.concurrent.TimeUnit;

/**
 * Spaces small batches by 1.5 times the mean commit latency, so that more commands share one entry.
 *
 * <p>Much of an entry's cost is the same for one command as for ten. The delay is short when commits are fast, and
 * grows when CPU is scarce, where it saves the most. When the network dominates the latency, the delay is pure cost: at
 * most one sixth of the time.
 *
 * <p>A sender that waits for each outcome gains nothing from the delay. After a wait that brings no command, the next
 * batches skip the delay, twice as many each time.
 *
 * <p>Not thread-safe: guarded by the batcher's lock.
 */
final class AdaptiveLinger {
    /** How many leave at once after the first vain wait; few, as one is in vain now and then where commands come irregularly. */
    static final int SKIPS_MIN = 2;
    /** How many do after many; then one wait costs nothing that shows. */
    static final int SKIPS_MAX = 1_024;
    /** Shorter than waking a thread takes. */
    static final long WAIT_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(50);
    /** So that a stall does not slow down what comes after it. */
    static final long LATENCY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);
    /** The mean is over about so many entries. */
    private static final int AVERAGE_WINDOW = 8;

    private long lastNanos;
    /** How long entries take, in the mean. */
    private long commitLatencyNanos;
    /** How many leave at once before the next try. */
    private int skipsLeft;

    private int nextSkips = SKIPS_MIN;

    /** An entry has left; by {@link System#nanoTime}. */
    void onSubmitted(long nowNanos) {
        lastNanos = nowNanos;
    }

    /** One has arrived, after so long. */
    void onApplied(long nanos) {
        commitLatencyNanos += (Math.min(nanos, LATENCY_NANOS_MAX) - commitLatencyNanos) / AVERAGE_WINDOW;
    }

    /** How long the next one should wait for more commands; 0: it leaves now. To be asked once for each. */
    long waitNanos(long nowNanos) {
        if (skipsLeft > 0) {
            skipsLeft--;
            return 0;
        }
        long interval = commitLatencyNanos + commitLatencyNanos / 2;
        // At most that, also before the first one: the clock may begin anywhere.
        long remaining = Math.min(interval, lastNanos + interval - nowNanos);
        return remaining < WAIT_NANOS_MIN ? 0 : remaining;
    }

    /** It has waited, and so many commands came meanwhile. */
    void onWaited(int newCommands) {
        if (newCommands > 0) {
            nextSkips = SKIPS_MIN;
        } else {
            skipsLeft = nextSkips;
            nextSkips = Math.min(SKIPS_MAX, 2 * nextSkips);
        }
    }
}
