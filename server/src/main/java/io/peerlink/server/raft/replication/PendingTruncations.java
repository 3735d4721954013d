package io.peerlink.server.raft.replication;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;

/**
 * Tracks the truncations of the Raft log that the log worker has not executed yet. Ratis truncates its cache at once, but lowers its flush
 * index only when the worker has truncated the files. Until then the flush index counts entries that were overwritten. Thread-safe.
 */
// Ratis workaround: stale-flush-index
public final class PendingTruncations {
    private final Set<Truncation> pending = ConcurrentHashMap.newKeySet();

    /** The worker calls {@link #get} after it has truncated the files, just before it lowers the flush index. */
    private static final class Truncation extends CompletableFuture<Void> {
        private final long index;
        private volatile boolean executed;

        Truncation(long index) {
            this.index = index;
        }

        @Override
        public Void get() throws InterruptedException, ExecutionException {
            executed = true;
            return super.get();
        }
    }

    /** Ratis has queued the removal of this entry and all later ones. Returns the future to hand to Ratis. */
    public CompletableFuture<Void> queued(long index) {
        Truncation truncation = new Truncation(index);
        truncation.complete(null);
        pending.add(truncation);
        return truncation;
    }

    /** Drops the executed truncations. The worker is about to sync new entries, so the flush index reflects all of them. */
    public void flushing() {
        pending.removeIf(truncation -> truncation.executed);
    }

    /** Drops the truncations that an installed checkpoint covers, because Ratis discards the worker's queue. */
    public void checkpointInstalled(long index) {
        pending.removeIf(truncation -> truncation.index <= index + 1);
    }

    /** Returns the last entry of the current log that is on disk. */
    public long syncedIndex(LongSupplier flushIndex) {
        long limit = Long.MAX_VALUE;
        for (Truncation truncation : pending) {
            limit = Math.min(limit, truncation.index - 1);
        }
        // Read last: once a truncation has left the set, the flush index is correct.
        return Math.min(limit, flushIndex.getAsLong());
    }
}
