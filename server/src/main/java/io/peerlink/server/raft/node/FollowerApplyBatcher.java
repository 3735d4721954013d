package io.peerlink.server.raft.node;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a follower without clients apply entries in batches, which keeps code and rows in the CPU caches.
 *
 * <p>A batch starts with a delay and then covers all committed entries. A new leader must first apply
 * its backlog. The delay is therefore shorter on a router that is busy or has just started. Only the apply thread may use this class,
 * except for {@link #flush}.
 */
final class FollowerApplyBatcher {
    /** The longest delay, which is short compared with an election. */
    static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);
    /** The target backlog, measured in the time needed to apply it. */
    static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** A follower that is this far behind already has a full batch, and does not wait. */
    static final long FULL_BATCH_ENTRIES = 100;

    private long end = -1;
    private long begunNanos = System.nanoTime();
    private long busyNanos;
    private volatile @Nullable Thread waiting;

    /**
     * Delays an entry that starts a batch, so that more entries accumulate. Call it before applying each entry.
     *
     * @param committed supplies the commit index
     */
    void await(long index, BooleanSupplier mayWait, LongSupplier committed) {
        waiting = Thread.currentThread();
        try {
            if (index > end && mayWait.getAsBoolean()) {
                if (committed.getAsLong() - index < FULL_BATCH_ENTRIES) {
                    LockSupport.parkNanos(this, nextWait(System.nanoTime()));
                }
                end = committed.getAsLong();
            }
        } finally {
            waiting = null;
        }
    }

    /** Ends the delay, because this router has a client or may soon become the leader. Any thread may call this. */
    void flush() {
        LockSupport.unpark(waiting);
    }

    /** Records the time spent applying one entry. */
    void applied(long nanos) {
        busyNanos += nanos;
    }

    /** Computes the next delay from the fraction of time spent applying since the previous one. */
    long nextWait(long nowNanos) {
        double busy = (double) busyNanos / Math.max(1, nowNanos - begunNanos);
        begunNanos = nowNanos;
        busyNanos = 0;
        return busy * WAIT_NANOS_MAX <= BACKLOG_NANOS ? WAIT_NANOS_MAX : (long) (BACKLOG_NANOS / busy);
    }
}
