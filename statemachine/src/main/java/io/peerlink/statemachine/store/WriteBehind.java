package io.peerlink.statemachine.store;

import java.util.Map;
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

    /** @param written the previous buffer, which still serves {@link #recent} */
    private record Buffers(WriteBuffer current, @Nullable WriteBuffer written) {}

    private final Database database;
    private volatile Buffers buffers;

    WriteBehind(Database database) {
        this.database = database;
        this.buffers = new Buffers(new WriteBuffer(database.snapshot()), null);
    }

    /** Returns the changes that the database may lack. They remain correct over it if another thread flushes them. */
    Overlay unwritten() {
        return buffers.current().committed();
    }

    /** Returns all changes since some entry, up to and including the last committed one. */
    Overlay recent() {
        Buffers both = buffers;
        Overlay current = both.current().committed();
        return both.written() == null
                ? current
                : new Overlay.Stacked(current, both.written().committed());
    }

    /** Returns the current buffer with its base. The caller must {@link #release} it. */
    WriteBuffer retain() {
        WriteBuffer buffer = buffers.current();
        while (!buffer.retain()) {
            buffer = buffers.current();
        }
        return buffer;
    }

    void release(WriteBuffer buffer) {
        if (buffer.release()) {
            database.release(buffer.base());
        }
    }

    /** Buffers the rows of one entry, and writes the buffer if it is then full. */
    synchronized void add(Map<ColumnFamily, Change[]> entry, int encodedBytes) {
        WriteBuffer buffer = buffers.current();
        buffer.add(entry, encodedBytes);
        boolean savesWrites = buffer.supersededBytes() >= buffer.bytes() / 8;
        if (buffer.bytes() >= (savesWrites ? BYTES_MAX : BYTES_MAX_WITHOUT_OVERWRITES)) {
            flush();
        }
    }

    /** Writes all buffered entries to the database. If the write fails, they stay buffered, so the apply thread hits the error too. */
    synchronized void flush() {
        WriteBuffer buffer = buffers.current();
        if (!buffer.isEmpty()) {
            database.write(buffer.toWrite());
            buffers = new Buffers(new WriteBuffer(database.snapshot()), buffer);
            release(buffer);
        }
    }

    /** Writes the buffer and releases its base. No reader may remain or follow. */
    synchronized void close() {
        try {
            flush();
        } finally {
            release(buffers.current());
        }
    }
}
