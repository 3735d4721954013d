package io.peerlink.server.submit;

import java.util.concurrent.TimeUnit;

/**
 * Keeps small entries from following each other at once, where that makes them fewer. Much of what an entry costs is the same for one
 * command and for ten, so several commands of those who send without waiting for outcomes are served by one. An entry leaves half as
 * long again after the one before as entries take. That is little where they are quick, and more where processors are short, which then
 * have less to do. Where it is the network that takes its time, it only costs: a sixth of the time at most.
 *
 * <p>Who waits for an outcome before the next request must not be kept waiting for nobody: once a wait has brought no command, the
 * next entries leave at once, twice as many each time. Figures: docs/performance-notes.md.
 *
 * <p>Not thread-safe: guarded by the batcher's lock.
 */
final class AdaptiveLinger {
    /** How many leave at once after the first vain wait; few, as one is in vain now and then where commands come irregularly. */
    static final int SPARED_MIN = 2;
    /** How many do after many; then one wait costs nothing that shows. */
    static final int SPARED_MAX = 1_024;
    /** Shorter than waking a thread takes. */
    static final long WAIT_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(50);
    /** So that a stall does not slow down what comes after it. */
    static final long WAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);
    /** The mean is over about so many entries. */
    private static final int MEMORY = 8;

    private long lastNanos;
    /** How long entries take, in the mean. */
    private long wayNanos;
    /** How many leave at once before the next try. */
    private int spared;

    private int sparedNext = SPARED_MIN;

    /** An entry has left; by {@link System#nanoTime}. */
    void left(long nowNanos) {
        lastNanos = nowNanos;
    }

    /** One has arrived, after so long. */
    void arrived(long nanos) {
        wayNanos += (Math.min(nanos, WAY_NANOS_MAX) - wayNanos) / MEMORY;
    }

    /** How long the next one should wait for more commands; 0: it leaves now. To be asked once for each. */
    long waitNanos(long nowNanos) {
        if (spared > 0) {
            spared--;
            return 0;
        }
        long distance = wayNanos + wayNanos / 2;
        // At most that, also before the first one: the clock may begin anywhere.
        long left = Math.min(distance, lastNanos + distance - nowNanos);
        return left < WAIT_NANOS_MIN ? 0 : left;
    }

    /** It has waited, and so many commands came meanwhile. */
    void waited(int came) {
        if (came > 0) {
            sparedNext = SPARED_MIN;
        } else {
            spared = sparedNext;
            sparedNext = Math.min(SPARED_MAX, 2 * sparedNext);
        }
    }
}
