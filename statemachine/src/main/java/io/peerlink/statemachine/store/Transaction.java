package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;

/**
 * The changes of one log entry, layered over the buffered and the stored rows. Reads see the changes, and {@link #commit} publishes them
 * atomically. Values stay decoded, so the commands of one entry share rows without parsing. Apply thread only.
 */
public final class Transaction extends OverlaidRows {
    private final RocksStore store;
    private final RowCache cache;
    private final LastKeyCache lastKeys;
    private final PositionCache positions;
    private final ReadOptions options;
    private final WriteBehind writeBehind;
    private final Changes own;

    Transaction(
            RocksStore store,
            RowCache cache,
            LastKeyCache lastKeys,
            PositionCache positions,
            ReadOptions options,
            WriteBehind writeBehind,
            Changes own) {
        super(new Overlay.Stacked(own, writeBehind.unwritten()));
        this.store = store;
        this.cache = cache;
        this.lastKeys = lastKeys;
        this.positions = positions;
        this.options = options;
        this.writeBehind = writeBehind;
        this.own = own;
        lastKeys.begin();
        positions.begin();
    }

    public <V extends MessageLite> void put(Table<V> table, byte[] key, V value) {
        change(table, key, value, false);
    }

    /** Puts a row whose key the table certainly lacks. If the row is deleted while it is buffered, it never reaches the database. */
    public <V extends MessageLite> void insert(Table<V> table, byte[] key, V value) {
        change(table, key, value, true);
    }

    /** Like {@link #insert}, for a row that apply will not read soon, and therefore does not cache. */
    public <V extends MessageLite> void insertCold(Table<V> table, byte[] key, V value) {
        change(table, key, value, true).markCold();
    }

    public void delete(Table<?> table, byte[] key) {
        change(table, key, null, false);
    }

    private Change change(Table<?> table, byte[] key, @Nullable MessageLite value, boolean isNew) {
        Change change = new Change(new RowKey(key), value, isNew);
        own.put(table.family(), change);
        lastKeys.changed(table.family(), key, value != null);
        positions.changed(table.family(), key, value != null);
        return change;
    }

    @Override
    @Nullable MessageLite cached(ColumnFamily family, RowKey key) {
        return cache.get(family, key);
    }

    @Override
    <V extends MessageLite> @Nullable V getStored(Table<V> table, RowKey key) {
        byte[] stored = store.get(table.family(), options, key.bytes());
        if (stored == null) {
            return null;
        }
        V value = table.decode(stored);
        cache.put(table.family(), key, value);
        return value;
    }

    @Override
    StoredRange.Source stored(ColumnFamily family) {
        return new StoredRange.Source(store, family, null, true);
    }

    @Override
    public long lastNumber(Table<?> table, byte[] prefix) {
        LastKeyCache.Last known = lastKeys.of(table.family(), prefix);
        if (known != null && known.isExact()) {
            return known.number();
        }
        long last = super.lastNumber(table, prefix);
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
        super.scanFrom(table, prefix, first, row -> {
            isAny[0] = true;
            return visitor.visit(row);
        });
        if (!isAny[0] && first > 0) {
            lastKeys.found(table.family(), prefix, first - 1, false);
        }
    }

    @Override
    public <V extends MessageLite> @Nullable V firstFrom(Table<V> table, byte[] prefix, long first) {
        if (table.family() != PositionCache.FAMILY) {
            return super.firstFrom(table, prefix, first);
        }
        PositionCache.Window window = positions.of(prefix);
        if (window == null || !window.covers(first)) {
            PositionCache.Window opened = positions.open(prefix, first);
            scanFrom(table, prefix, first, row -> opened.add(row.lastNumber()));
            window = opened;
        }
        OptionalLong next = window.ceiling(first);
        return next.isEmpty() ? null : Objects.requireNonNull(get(table, KeyCodec.append(prefix, next.getAsLong())));
    }

    /**
     * Commits the transaction. Every later read sees all of its changes.
     *
     * @param seal builds the entry's last row from the checksums of all its other rows
     */
    public <V extends MessageLite> void commit(Table<V> table, byte[] key, Function<byte[], V> seal) {
        Map<ColumnFamily, Change[]> changed = own.inOrder();
        EncodedChanges encoded = EncodedChanges.of(changed);
        Change[] last = {new Change(new RowKey(key), seal.apply(encoded.checksums()), false)};
        remember(changed);
        EncodedChanges sealed = EncodedChanges.of(Map.of(table.family(), last));
        changed.put(table.family(), last);
        writeBehind.add(changed, encoded.bytes() + sealed.bytes());
        lastKeys.commit();
        positions.commit();
    }

    private void remember(Map<ColumnFamily, Change[]> changes) {
        for (Map.Entry<ColumnFamily, Change[]> rows : changes.entrySet()) {
            for (Change change : rows.getValue()) {
                MessageLite value = change.value();
                // A peer's keys can share the array of a whole log entry, which the cache must not keep alive.
                // No other cached table has bytes from a command.
                if (value == null || change.isCold() || rows.getKey() == ColumnFamily.PEERS) {
                    cache.remove(rows.getKey(), change.key());
                } else {
                    cache.put(rows.getKey(), change.key(), value);
                }
            }
        }
    }
}
