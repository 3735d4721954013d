package io.peerlink.server.raft.replication;

import java.util.concurrent.TimeUnit;

/**
 * When a follower that the majority can do without ({@link ThriftyQuorum}) is sent what has gathered: what a request costs both ends
 * is mostly the same for one small entry and for fifty. The bounds keep short what it must write first if it is needed after all.
 * Appender thread; times are by {@link System#nanoTime}.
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
