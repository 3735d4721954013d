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
    /** With fewer senders, waiting costs more than the entries that it saves. */
    static final int SOURCES_MIN = 8;
    /** Caps the wait, so that a stall does not delay the next batch by the same time. */
    static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private int last;
    private int beforeLast;
    private long commitLatencyNanos;

    /** Records the number of sources with requests in a submitted entry. */
    void onSubmitted(int sources) {
        beforeLast = last;
        last = sources;
    }

    /** Records the commit latency of an entry. */
    void onApplied(long nanos) {
        commitLatencyNanos = nanos;
    }

    /** Returns the number of senders that the next batch should wait for, or 0 if it should not wait. */
    int targetSenders() {
        int average = (last + beforeLast) / 2;
        return average < SOURCES_MIN ? 0 : average;
    }

    /** Returns the longest wait for those senders, which is the last commit latency up to a cap. */
    long waitNanos() {
        return Math.min(commitLatencyNanos, WAIT_NANOS_MAX);
    }
}
