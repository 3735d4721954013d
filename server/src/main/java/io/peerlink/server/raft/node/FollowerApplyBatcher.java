package io.peerlink.server.raft.node;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a follower apply entries in batches, which keeps code and rows in the CPU caches.
 *
 * <p>A batch starts with a delay and then takes all committed entries. No client waits for a follower, but a new leader
 * must first apply its backlog. The delay is therefore shorter on a router that is busy or has just started. Apply
 * thread only, except for {@link #flush}.
 */
final class FollowerApplyBatcher {
    /** Short beside an election. */
    static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);
    /** What may wait, in time to apply it. */
    static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Who is so far behind has a run at hand. */
    static final long ENTRIES_AT_HAND = 100;

    private long end = -1;
    private long begunNanos = System.nanoTime();
    private long busyNanos;
    private volatile @Nullable Thread waiting;

    /**
     * To be called before an entry is applied; waits for others if it begins a run.
     *
     * @param committed index of the last committed entry
     */
    void await(long index, BooleanSupplier isFollower, LongSupplier committed) {
        waiting = Thread.currentThread();
        try {
            if (index > end && isFollower.getAsBoolean()) {
                if (committed.getAsLong() - index < ENTRIES_AT_HAND) {
                    LockSupport.parkNanos(this, nextWait(System.nanoTime()));
                }
                end = committed.getAsLong();
            }
        } finally {
            waiting = null;
        }
    }

    /** Ends the wait: this router may soon lead. Any thread. */
    void flush() {
        LockSupport.unpark(waiting);
    }

    /** An entry took so long to apply. */
    void applied(long nanos) {
        busyNanos += nanos;
    }

    /** By the share of its time that applying took since the last one. */
    long nextWait(long nowNanos) {
        double busy = (double) busyNanos / Math.max(1, nowNanos - begunNanos);
        begunNanos = nowNanos;
        busyNanos = 0;
        return busy * WAIT_NANOS_MAX <= BACKLOG_NANOS ? WAIT_NANOS_MAX : (long) (BACKLOG_NANOS / busy);
    }
}
