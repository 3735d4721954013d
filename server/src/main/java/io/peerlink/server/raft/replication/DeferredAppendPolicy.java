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
    /** Short compared with an election, but long compared with a commit. */
    static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);
    /**
     * Well below the segment size, so the leader still has the entries in memory. It is an estimate, which one request may exceed if
     * entries suddenly grow.
     */
    static final long BYTES_MAX = 256 * 1024;
    /** A follower that lacks this many entries is catching up. */
    static final long ENTRIES_MAX = 100;

    private long sentNanos;
    /** The mean entry size of the last request, used to estimate the pending entries; 0 before the first request. */
    private long entryBytes;

    /** Records a request with at least one entry. */
    void sent(long nowNanos, int entries, int bytes) {
        sentNanos = nowNanos;
        entryBytes = bytes / entries;
    }

    /** Returns true if this many unsent entries may be deferred further. */
    boolean mayWait(long nowNanos, long entries) {
        return entryBytes > 0
                && nowNanos - sentNanos < WAIT_NANOS_MAX
                && entries < ENTRIES_MAX
                && entries * entryBytes < BYTES_MAX;
    }
}
