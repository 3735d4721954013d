package io.peerlink.server.submit;

import java.util.concurrent.TimeUnit;

/**
 * How many sources an entry waits for. Many that each wait for an outcome before their next request come back one by one when an
 * entry has arrived. Were the first of them to leave alone, the others would wait for it; so the next entry holds as many as the
 * last two did on average, and they travel in two halves that take turns. Figures: docs/performance-notes.md. Those that send as they please
 * wait little: while an entry is under way, about as many come as came during the last one. (Simulated with 15 to 60 of them in an
 * entry: a tenth more in the mean.)
 *
 * <p>Not thread-safe: guarded by the batcher's lock.
 */
final class GroupCommitPolicy {
    /** Fewer are not worth a wait: what entries cost is little beside what the wait does. */
    static final int SOURCES_MIN = 8;
    /** So that whoever comes after a stall does not wait for as long again. */
    static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private int last;
    private int beforeLast;
    private long wayNanos;

    /** An entry with requests of so many has left. */
    void left(int sources) {
        beforeLast = last;
        last = sources;
    }

    /** One has arrived, after so long. */
    void arrived(long nanos) {
        wayNanos = nanos;
    }

    /** How many the next one should hold; 0: it need not wait. */
    int wanted() {
        int average = (last + beforeLast) / 2;
        return average < SOURCES_MIN ? 0 : average;
    }

    /** How long it may wait for them: as long as the last one took. */
    long waitNanos() {
        return Math.min(wayNanos, WAIT_NANOS_MAX);
    }
}
