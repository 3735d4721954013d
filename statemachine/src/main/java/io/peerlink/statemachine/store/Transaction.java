package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;

/**
 * The changes of one log entry, layered over the stored tables. Reads see the changes, and {@link #commit} publishes them atomically.
 * Values stay decoded until then, so the commands of one entry share rows without parsing. Apply thread only.
 *
 * <p>Another thread may flush buffered rows during the entry. The {@link WriteBehind} overlay shadows those rows, so all iterators of the
 * entry see the same state.
 */
public final class Transaction implements Rows {
    private final RocksStore store;
    private final RowCache cache;
    private final LastKeyCache lastKeys;
    private final ReadOptions options;
    private final WriteBehind writeBehind;
    /** This entry's changes. */
    private final Changes own = new Changes();
    /** The overlay on the stored rows: this entry's changes plus the buffered changes of earlier entries. */
    private final Changes all;

    /** This entry's changes in key order. Empty until the commit. */
    private Map<ColumnFamily, Change[]> changed = Map.of();

    Transaction(RocksStore store, RowCache cache, LastKeyCache lastKeys, ReadOptions options, WriteBehind writeBehind) {
        this.store = store;
        this.cache = cache;
        this.lastKeys = lastKeys;
        this.options = options;
        this.writeBehind = writeBehind;
        Changes overlay = writeBehind.takeOverlay();
        this.all = overlay == null ? own : overlay;
        lastKeys.begin();
    }

    public <V extends MessageLite> void put(Table<V> table, byte[] key, V value) {
        change(table, key, value);
    }

    public void delete(Table<?> table, byte[] key) {
        change(table, key, null);
    }

    private void change(Table<?> table, byte[] key, @Nullable MessageLite value) {
        Change change = new Change(new RowKey(key), value);
        own.put(table.family(), change);
        if (all != own) {
            all.put(table.family(), change);
        }
        lastKeys.changed(table.family(), key, value != null);
    }

    @Override
    public <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key) {
        RowKey wanted = new RowKey(key);
        Change change = all.get(table.family(), wanted);
        MessageLite kept = change == null ? cache.get(table.family(), wanted) : change.value();
        if (change != null || kept != null) {
            return kept == null ? null : table.cast(kept);
        }
        byte[] stored = store.get(table.family(), options, key);
        if (stored == null) {
            return null;
        }
        V value = table.decode(stored);
        cache.put(table.family(), wanted, value);
        return value;
    }

    /** Returns the row with exactly this key if it is in the overlay or the cache, or else null. */
    private <V extends MessageLite> @Nullable Row<V> findInMemory(Table<V> table, byte[] key) {
        RowKey wanted = new RowKey(key);
        Change change = all.get(table.family(), wanted);
        MessageLite value = change == null ? cache.get(table.family(), wanted) : change.value();
        return value == null ? null : new Row<>(key, table.cast(value));
    }

    @Override
    public <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key) {
        Row<V> exact = Arrays.compareUnsigned(lowest, key) <= 0 ? findInMemory(table, key) : null;
        if (exact != null) {
            return exact;
        }
        NavigableMap<byte[], Change> changed = all.tree(table.family());
        Map.Entry<byte[], Change> change = changed.floorEntry(key);
        // Stop the RocksDB seek at the buffered row. Below it, the iterator might scan a long run of tombstones.
        byte[] bound = change != null
                        && change.getValue().value() != null
                        && Arrays.compareUnsigned(change.getKey(), lowest) > 0
                ? change.getKey()
                : lowest;
        try (StoredRange range = stored(table).descending(bound, key)) {
            byte[] stored = range.key();
            while (stored != null || change != null) {
                int order = stored == null ? 1 : change == null ? -1 : Arrays.compareUnsigned(change.getKey(), stored);
                byte[] greater = order >= 0 && change != null ? change.getKey() : stored;
                if (greater == null || Arrays.compareUnsigned(greater, lowest) < 0) {
                    return null;
                }
                if (order < 0 || change == null) {
                    return new Row<>(greater, table.decode(range.value()));
                }
                MessageLite value = change.getValue().value();
                if (value != null) {
                    return new Row<>(greater, table.cast(value));
                }
                if (order == 0) {
                    stored = range.next();
                }
                change = changed.lowerEntry(greater);
            }
            return null;
        }
    }

    @Override
    public <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor) {
        if (Arrays.compareUnsigned(from, end) >= 0) {
            return;
        }
        // Many scans end at their first row. If that row is in memory, they need no iterator.
        Row<V> first = findInMemory(table, from);
        if (first == null) {
            scanStored(table, from, end, visitor);
        } else if (visitor.visit(first)) {
            scanStored(table, KeyCodec.after(from), end, visitor);
        }
    }

    @Override
    public long lastNumber(Table<?> table, byte[] prefix) {
        LastKeyCache.Last known = lastKeys.of(table.family(), prefix);
        if (known != null && known.isExact()) {
            return known.number();
        }
        long last = Rows.super.lastNumber(table, prefix);
        lastKeys.found(table.family(), prefix, last, true);
        return last;
    }

    @Override
    public <V extends MessageLite> void scanFrom(Table<V> table, byte[] prefix, long first, Visitor<V> visitor) {
        LastKeyCache.Last known = lastKeys.of(table.family(), prefix);
        if (known != null && first > known.number()) {
            return;
        }
        boolean[] isAny = {false};
        Rows.super.scanFrom(table, prefix, first, row -> {
            isAny[0] = true;
            return visitor.visit(row);
        });
        if (!isAny[0] && first > 0) {
            lastKeys.found(table.family(), prefix, first - 1, false);
        }
    }

    private <V extends MessageLite> void scanStored(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor) {
        try (StoredRange range = stored(table).ascending(from, end)) {
            byte[] stored = range.key();
            Map.Entry<byte[], Change> change = all.tree(table.family()).ceilingEntry(from);
            while (true) {
                if (change != null && Arrays.compareUnsigned(change.getKey(), end) >= 0) {
                    change = null;
                }
                if (stored == null && change == null) {
                    return;
                }
                int order = stored == null ? -1 : change == null ? 1 : Arrays.compareUnsigned(change.getKey(), stored);
                byte[] least = order <= 0 && change != null ? change.getKey() : stored;
                MessageLite value =
                        order <= 0 && change != null ? change.getValue().value() : table.decode(range.value());
                if (least == null || (value != null && !visitor.visit(new Row<>(least, table.cast(value))))) {
                    return;
                }
                if (order >= 0) {
                    stored = range.next();
                }
                // Look up the next change again, because the visitor may have changed the table.
                change = all.tree(table.family()).higherEntry(least);
            }
        }
    }

    /**
     * Commits the transaction. Every later read sees all of its changes.
     *
     * @param seal builds the entry's last row from the checksums of all its other rows
     */
    public <V extends MessageLite> void commit(Table<V> table, byte[] key, Function<byte[], V> seal) {
        changed = own.inOrder();
        EncodedChanges encoded = EncodedChanges.of(changed);
        Change[] last = {new Change(new RowKey(key), seal.apply(encoded.checksums()))};
        remember(changed);
        EncodedChanges sealed = EncodedChanges.of(Map.of(table.family(), last));
        changed.put(table.family(), last);
        all.put(table.family(), last[0]);
        writeBehind.add(changed, encoded.bytes() + sealed.bytes(), all);
        lastKeys.commit();
    }

    private void remember(Map<ColumnFamily, Change[]> changes) {
        for (Map.Entry<ColumnFamily, Change[]> rows : changes.entrySet()) {
            for (Change change : rows.getValue()) {
                MessageLite value = change.value();
                // A peer's keys can share the array of a whole log entry, which the cache must not keep alive.
                // No other cached table has bytes from a command.
                if (value == null || rows.getKey() == ColumnFamily.PEERS) {
                    cache.remove(rows.getKey(), change.key());
                } else {
                    cache.put(rows.getKey(), change.key(), value);
                }
            }
        }
    }

    /** Returns true if this entry changed a row of the table. Valid after the commit. */
    public boolean hasChanged(Table<?> table) {
        return changed.containsKey(table.family());
    }

    /** Returns this entry's changes. Valid after the commit, and safe to share between threads. */
    public Rows changed() {
        return new ChangedRows(changed);
    }

    private StoredRange.Source stored(Table<?> table) {
        return new StoredRange.Source(store, table.family(), null);
    }
}
