package io.peerlink.server.raft.replication;

import java.util.concurrent.TimeUnit;

/**
 * Decides when to send pending entries to a follower outside the {@link ThriftyQuorum}.
 *
 * <p>A request costs about the same for one small entry as for fifty, so entries accumulate up to a time, byte or count
 * limit. The limits bound what the follower must write first if the quorum needs it. Appender thread only; times come
 * from {@link System#nanoTime}.
 */
final class DeferredAppendPolicy {
    /** Short beside an election, long beside what it takes to commit an entry. */
    static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);
    /** Well below a segment of the log, which the leader has in memory. Estimated: exceeded once when entries grow at a stroke. */
    static final long BYTES_MAX = 256 * 1024;
    /** Who lacks as many is catching up. */
    static final long ENTRIES_MAX = 100;

    private long sentNanos;
    /** In the mean of the last request, which stands for those that wait; 0: there was none. */
    private long entryBytes;

    /** A request with at least one entry was made. */
    void sent(long nowNanos, int entries, int bytes) {
        sentNanos = nowNanos;
        entryBytes = bytes / entries;
    }

    /** Whether so many entries that are not sent yet may wait for more. */
    boolean mayWait(long nowNanos, long entries) {
        return entryBytes > 0
                && nowNanos - sentNanos < WAIT_NANOS_MAX
                && entries < ENTRIES_MAX
                && entries * entryBytes < BYTES_MAX;
    }
}
