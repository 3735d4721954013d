package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.Snapshot;

/**
 * A snapshot of the tables as of one applied entry. It is confined to the thread that opened it. Close it promptly, because it keeps the
 * database open and retains old row versions.
 */
public final class ReadSnapshot implements Rows, AutoCloseable {
    private final RocksStore store;
    private final Snapshot snapshot;
    private final ReadOptions options;

    ReadSnapshot(RocksStore store, Snapshot snapshot) {
        this.store = store;
        this.snapshot = snapshot;
        this.options = new ReadOptions().setSnapshot(snapshot);
    }

    @Override
    public <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key) {
        byte[] stored = store.get(table.family(), options, key);
        return stored == null ? null : table.decode(stored);
    }

    @Override
    public <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key) {
        try (StoredRange range = stored(table.family()).descending(lowest, key)) {
            byte[] found = range.key();
            return found == null ? null : new Row<>(found, table.decode(range.value()));
        }
    }

    /** Avoids reading the value. */
    @Override
    public byte @Nullable [] floorKey(Table<?> table, byte[] lowest, byte[] key) {
        try (StoredRange range = stored(table.family()).descending(lowest, key)) {
            return range.key();
        }
    }

    @Override
    public <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor) {
        visit(table.family(), from, end, (key, stored) -> visitor.visit(new Row<>(key, table.decode(stored))));
    }

    /** Visits the stored bytes of a table from a key on until the visitor returns false. */
    public void scanRaw(ColumnFamily family, byte[] from, RawVisitor visitor) {
        visit(family, from, null, visitor);
    }

    private void visit(ColumnFamily family, byte[] from, byte @Nullable [] end, RawVisitor visitor) {
        try (StoredRange range = stored(family).ascending(from, end)) {
            byte[] key = range.key();
            while (key != null && visitor.visit(key, range.value())) {
                key = range.next();
            }
        }
    }

    private StoredRange.Source stored(ColumnFamily family) {
        return new StoredRange.Source(store, family, snapshot);
    }

    @Override
    public void close() {
        options.close();
        store.release(snapshot);
    }

    /** Called for each row with its stored bytes. Returns false to stop the scan. */
    @FunctionalInterface
    public interface RawVisitor {
        boolean visit(byte[] key, byte[] value);
    }
}
