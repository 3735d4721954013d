package io.peerlink.statemachine.store;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * The stored rows of a range of keys, one after the other. RocksDB is told where the range ends. Else a step that finds no row goes on
 * to the next one that lives, through all that others have deleted since the last compaction: each session would pay for its
 * neighbours' past.
 *
 * <p>For one thread, which must close it before the database is.
 */
final class StoredRange implements AutoCloseable {
    private final ReadOptions options = new ReadOptions();
    /** RocksDB keeps a pointer to it. */
    private final @Nullable Slice bound;

    private final boolean ascends;
    private final RocksIterator iterator;

    private StoredRange(Source source, byte[] start, byte @Nullable [] limit, boolean ascends) {
        this.ascends = ascends;
        options.setSnapshot(source.snapshot);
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
     * @param snapshot null: as it is when a range is made
     */
    record Source(
            RocksStore store, ColumnFamily family, @Nullable Snapshot snapshot) {
        /** Rows with {@code from <= key < end}; without an end, up to that of the table. */
        StoredRange ascending(byte[] from, byte @Nullable [] end) {
            return new StoredRange(this, from, end, true);
        }

        /** Rows with {@code lowest <= key <= highest}, the greatest first. */
        StoredRange descending(byte[] lowest, byte[] highest) {
            return new StoredRange(this, highest, lowest, false);
        }
    }

    /** Of the present row; null behind the last. Throws if the disk failed, which would look like the end. */
    byte @Nullable [] key() {
        if (iterator.isValid()) {
            return iterator.key();
        }
        RocksStore.run("scan", iterator::status);
        return null;
    }

    /** Of the present row; there must be one. */
    byte[] value() {
        return iterator.value();
    }

    /** Goes to the next row and gives its {@link #key}; there must be a present one. */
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
