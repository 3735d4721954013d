package io.peerlink.statemachine.store;

import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the rows of applied entries back until they are many or somebody reads the database (write-behind). A row that each entry
 * changes, as a cursor is, then reaches RocksDB once, and the others in long sorted runs, which its skip lists take cheaply. Nothing
 * is at stake in a crash: the database is rebuilt from the Raft log in any case.
 *
 * <p>Threads: {@link #flush} from any, the rest from the apply thread. The lock is not held while an entry is carried out, so a reader
 * waits for writes only. Writes hold whole entries, in the order of the log.
 */
final class WriteBehind {
    /** Of encoded rows. Writing so much holds up the next entry for a few milliseconds at worst. */
    static final int BYTES_MAX = 256 * 1024;

    private final Consumer<Map<ColumnFamily, Change[]>> database;
    /** Of whole entries; null: the database has them all. Guarded by this. */
    private @Nullable Changes unwritten;
    /**
     * The same rows for the next transaction, which reads and adds to them without the lock. They hide the stored ones, so it sees
     * no difference if a reader has them written meanwhile. Null while it has them.
     */
    private @Nullable Changes overlay;

    private long overlayBytes;

    /**
     * @param database writes rows, all or none
     */
    WriteBehind(Consumer<Map<ColumnFamily, Change[]>> database) {
        this.database = database;
    }

    /** What a transaction must see over the stored rows; null if there is nothing. It gives them back by {@link #add}. */
    synchronized @Nullable Changes takeOverlay() {
        Changes taken = overlay;
        overlay = null;
        if (taken != null && unwritten != null) {
            return taken;
        }
        // A transaction that was not committed has left half an entry in its overlay, and kept it.
        flush();
        overlayBytes = 0;
        return null;
    }

    /**
     * Takes the rows of one entry.
     *
     * @param bytes of these rows, encoded
     * @param grown the overlay, with these rows in it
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

    /** Has the database hold every entry that was added. If that fails they stay here, so that apply meets the fault, too. */
    synchronized void flush() {
        if (unwritten != null) {
            database.accept(unwritten.inOrder());
            unwritten = null;
        }
    }
}
