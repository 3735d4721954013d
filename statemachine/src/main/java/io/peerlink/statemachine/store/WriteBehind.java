package io.peerlink.statemachine.store;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/**
 * Buffers the rows of applied entries until the buffer is full, or until a tick or a checkpoint. A row that every entry changes, such as a
 * cursor, then reaches RocksDB once, and a row that is inserted and deleted in between never does. A crash loses nothing, because the
 * database is always rebuilt from a checkpoint and the Raft log.
 *
 * <p>Thread-safe. Readers take no lock, so they never wait for a write. Each write contains whole entries in log order.
 */
final class WriteBehind {
    /** The buffer size in encoded bytes: about 2,000 messages that are sent alone. A larger buffer saves no more CPU time. */
    static final int BYTES_MAX = 1 << 20;

    /**
     * The buffer size for a load that rarely changes a row twice, such as sends to many offline peers. Buffering saves few writes there,
     * and each young collection must copy the buffered rows.
     */
    static final int BYTES_MAX_WITHOUT_OVERWRITES = BYTES_MAX / 4;

    /** The database beneath the buffer. */
    interface Database {
        /** Writes the rows atomically. */
        void write(Map<ColumnFamily, Change[]> changes);

        Snapshot snapshot();

        void release(Snapshot snapshot);
    }

    /**
     * @param previous the frozen buffer before the current one; once written, it only serves {@link #recent}
     * @param pending true until {@code base} includes the previous buffer
     */
    private record Buffers(WriteBuffer current, WriteBuffer previous, boolean pending, SharedSnapshot base) {
        Overlay both() {
            return new Overlay.Stacked(current.committed(), previous.committed());
        }

        Overlay unwritten() {
            return pending ? both() : current.committed();
        }
    }

    /** The state as of one entry. Its reader must release the base. */
    record Pinned(Overlay unwritten, SharedSnapshot base) {}

    private final Database database;
    /** While a background write runs, only that write replaces it. */
    private volatile Buffers buffers;

    private @Nullable Executor writer;
    /** Its permit is taken during a background write. */
    private final Semaphore idle = new Semaphore(1);

    private volatile @Nullable Throwable backgroundFailure;

    WriteBehind(Database database) {
        this.database = database;
        this.buffers = new Buffers(new WriteBuffer(), new WriteBuffer(), false, new SharedSnapshot(database));
    }

    /** Makes {@link #startFlush} write on this executor. One buffer at a time is in flight. */
    synchronized void writeOn(Executor executor) {
        writer = executor;
    }

    /** Returns the changes that the database may lack. They remain correct over it if another thread flushes them. */
    Overlay unwritten() {
        return buffers.unwritten();
    }

    /** Returns all changes since some entry, up to and including the last committed one. */
    Overlay recent() {
        return buffers.both();
    }

    Pinned pin() {
        Buffers pinned = buffers;
        while (!pinned.base().retain()) {
            pinned = buffers;
        }
        return new Pinned(pinned.unwritten(), pinned.base());
    }

    /** Buffers the rows of one entry, and starts to write the buffer if it is then full. */
    synchronized void add(Map<ColumnFamily, Change[]> entry, int encodedBytes) {
        WriteBuffer buffer = buffers.current();
        buffer.add(entry, encodedBytes);
        boolean savesWrites = buffer.supersededBytes() >= buffer.bytes() / 8;
        if (buffer.bytes() >= (savesWrites ? BYTES_MAX : BYTES_MAX_WITHOUT_OVERWRITES)) {
            startFlush();
        }
    }

    /** Like {@link #flush}, but with a writer it waits only for the previous write. Once that has failed, every flush throws. */
    synchronized void startFlush() {
        Executor executor = writer;
        if (executor == null) {
            flush();
        } else {
            freeze();
            idle.acquireUninterruptibly();
            try {
                executor.execute(this::writeInBackground);
            } catch (RuntimeException | Error e) {
                idle.release();
                throw e;
            }
        }
    }

    private void writeInBackground() {
        try {
            writePending();
        } catch (RuntimeException | Error e) {
            backgroundFailure = e;
        } finally {
            idle.release();
        }
    }

    /** Writes all buffered entries to the database. If the write fails, they stay buffered, so the apply thread hits the error too. */
    synchronized void flush() {
        freeze();
        writePending();
    }

    private void freeze() {
        idle.acquireUninterruptibly();
        idle.release();
        Throwable failure = backgroundFailure;
        if (failure != null) {
            throw new StoreException("a background write failed", failure);
        }
        // A failed flush leaves its buffer pending.
        writePending();
        Buffers before = buffers;
        if (!before.current().isEmpty()) {
            buffers = new Buffers(new WriteBuffer(), before.current(), true, before.base());
        }
    }

    private void writePending() {
        Buffers before = buffers;
        if (before.pending()) {
            database.write(before.previous().toWrite());
            buffers = new Buffers(before.current(), before.previous(), false, new SharedSnapshot(database));
            before.base().release();
        }
    }

    /** Writes the buffers and releases their base. No reader may remain or follow. */
    synchronized void close() {
        try {
            flush();
        } finally {
            buffers.base().release();
        }
    }
}
