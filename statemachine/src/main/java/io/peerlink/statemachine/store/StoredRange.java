package io.peerlink.statemachine.store;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * Iterates over the stored rows in a key range. The range's end is passed to RocksDB as an iterator bound. Without the bound, a step past
 * the last row would scan all tombstones up to the next live row, so each session would pay for the deletions of adjacent sessions.
 *
 * <p>Not thread-safe. Must be closed before the database.
 */
final class StoredRange implements AutoCloseable {
    private final ReadOptions options = new ReadOptions();
    /** Must stay alive, because RocksDB keeps a native pointer to it. */
    private final @Nullable Slice bound;

    private final boolean ascends;
    private final RocksIterator iterator;

    private StoredRange(Source source, byte[] start, byte @Nullable [] limit, boolean ascends) {
        this.ascends = ascends;
        options.setSnapshot(source.snapshot).setFillCache(source.fillsCache);
        bound = limit == null ? null : new Slice(limit);
        if (bound != null && ascends) {
            options.setIterateUpperBound(bound);
        } else if (bound != null) {
            options.setIterateLowerBound(bound);
        }
        iterator = source.store.iterator(source.family, options);
        if (ascends) {
            iterator.seek(start);
        } else {
            iterator.seekForPrev(start);
        }
    }

    /**
     * One table of a database.
     *
     * @param snapshot null to read the latest state when a range is opened
     * @param fillsCache false to keep the blocks that it reads out of the block cache
     */
    record Source(
            RocksStore store, ColumnFamily family, @Nullable Snapshot snapshot, boolean fillsCache) {
        /** Opens the rows with {@code from <= key < end}. A null end means the end of the table. */
        StoredRange ascending(byte[] from, byte @Nullable [] end) {
            return new StoredRange(this, from, end, true);
        }

        /** Opens the rows with {@code lowest <= key <= highest} in descending order. */
        StoredRange descending(byte[] lowest, byte[] highest) {
            return new StoredRange(this, highest, lowest, false);
        }
    }

    /** Returns the current key, or null after the last row. Throws on an I/O error, which would otherwise look like the end. */
    byte @Nullable [] key() {
        if (iterator.isValid()) {
            return iterator.key();
        }
        RocksStore.run("scan", iterator::status);
        return null;
    }

    /** Returns the current value. The iterator must be on a row. */
    byte[] value() {
        return iterator.value();
    }

    /** Advances to the next row and returns its {@link #key}. The iterator must be on a row. */
    byte @Nullable [] next() {
        if (ascends) {
            iterator.next();
        } else {
            iterator.prev();
        }
        return key();
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        if (bound != null) {
            bound.close();
        }
    }
}
