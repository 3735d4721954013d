package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;

/**
 * A snapshot of the tables as of one applied entry. It is confined to the thread that opened it. Close it promptly, because it keeps the
 * database open and retains old row versions.
 */
public final class ReadSnapshot extends OverlaidRows implements AutoCloseable {
    private final RocksStore store;
    private final SharedSnapshot base;
    private final boolean fillsCache;
    private final ReadOptions options;

    ReadSnapshot(RocksStore store, WriteBehind.Pinned state, boolean fillsCache) {
        super(state.unwritten());
        this.store = store;
        this.base = state.base();
        this.fillsCache = fillsCache;
        this.options = new ReadOptions().setSnapshot(base.get()).setFillCache(fillsCache);
    }

    @Override
    <V extends MessageLite> @Nullable V getStored(Table<V> table, RowKey key) {
        byte[] stored = store.get(table.family(), options, key.bytes());
        return stored == null ? null : table.decode(stored);
    }

    @Override
    StoredRange.Source stored(ColumnFamily family) {
        return new StoredRange.Source(store, family, base.get(), fillsCache);
    }

    /** Visits the encoded rows of a table from a key on until the visitor returns false. */
    public void scanRaw(ColumnFamily family, byte[] from, RawVisitor visitor) {
        try (MergedRange range = ascending(family, from, null)) {
            boolean more = range.advance();
            while (more) {
                more = visitor.visit(range.key(), range.encodedValue()) && range.advance();
            }
        }
    }

    @Override
    public void close() {
        options.close();
        store.release(base);
    }

    /** Called for each row with its encoded value. Returns false to stop the scan. */
    @FunctionalInterface
    public interface RawVisitor {
        boolean visit(byte[] key, byte[] value);
    }
}
