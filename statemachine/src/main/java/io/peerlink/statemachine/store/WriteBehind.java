package io.peerlink.statemachine.store;

import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the rows of applied entries until the buffer is full or a reader needs the database. A row that every entry changes, such as a
 * cursor, then reaches RocksDB once, and the other rows arrive in long sorted runs, which are cheap to insert into its skip lists. A crash
 * loses nothing, because the database is always rebuilt from a checkpoint and the Raft log.
 *
 * <p>Any thread may call {@link #flush}; the other methods are for the apply thread. The lock is not held while an entry is applied, so a
 * reader waits only for writes. Each write contains whole entries in log order.
 */
final class WriteBehind {
    /** The buffer size in encoded bytes. Writing a full buffer delays the next entry by a few milliseconds at most. */
    static final int BYTES_MAX = 256 * 1024;

    private final Consumer<Map<ColumnFamily, Change[]>> database;
    /** The rows of committed entries that are not yet in the database; null if there are none. Guarded by this. */
    private @Nullable Changes unwritten;
    /**
     * A second index of the same rows, which the next transaction reads and extends without the lock. It shadows the stored rows, so a
     * concurrent flush does not affect the transaction. Null while a transaction holds it.
     */
    private @Nullable Changes overlay;

    private long overlayBytes;

    /** @param database writes rows atomically */
    WriteBehind(Consumer<Map<ColumnFamily, Change[]>> database) {
        this.database = database;
    }

    /** Hands the overlay to a new transaction, which returns it through {@link #add}. Returns null if no rows are buffered. */
    synchronized @Nullable Changes takeOverlay() {
        Changes taken = overlay;
        overlay = null;
        if (taken != null && unwritten != null) {
            return taken;
        }
        // If the previous transaction did not commit, its overlay holds a partial entry and was never returned. Flush
        // and start again.
        flush();
        overlayBytes = 0;
        return null;
    }

    /**
     * Buffers the rows of one entry.
     *
     * @param bytes the encoded size of the rows
     * @param grown the overlay, including these rows
     */
    synchronized void add(Map<ColumnFamily, Change[]> entry, int bytes, Changes grown) {
        Changes rows = unwritten == null ? new Changes() : unwritten;
        entry.forEach((family, changes) -> {
            for (Change change : changes) {
                rows.put(family, change);
            }
        });
        unwritten = rows;
        overlayBytes += bytes;
        if (overlayBytes < BYTES_MAX) {
            overlay = grown;
        } else {
            flush();
        }
    }

    /** Writes all buffered entries to the database. If the write fails, they stay buffered, so the apply thread hits the error too. */
    synchronized void flush() {
        if (unwritten != null) {
            database.accept(unwritten.inOrder());
            unwritten = null;
        }
    }
}
