package io.peerlink.server.submit;

import java.util.concurrent.TimeUnit;

/**
 * Chooses how many senders a batch waits for.
 *
 * <p>Senders that wait for each outcome return one by one after an entry commits. If the first of them were submitted
 * alone, the others would wait for its entry. The next batch therefore waits for the average sender count of the last
 * two, and the senders settle into two alternating halves. Senders that do not wait for outcomes lose little, because
 * about as many arrive during each commit as during the previous one.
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
    private long commitLatencyNanos;

    /** An entry with requests of so many has left. */
    void onSubmitted(int sources) {
        beforeLast = last;
        last = sources;
    }

    /** One has arrived, after so long. */
    void onApplied(long nanos) {
        commitLatencyNanos = nanos;
    }

    /** How many the next one should hold; 0: it need not wait. */
    int targetSenders() {
        int average = (last + beforeLast) / 2;
        return average < SOURCES_MIN ? 0 : average;
    }

    /** How long it may wait for them: as long as the last one took. */
    long waitNanos() {
        return Math.min(commitLatencyNanos, WAIT_NANOS_MAX);
    }
}
