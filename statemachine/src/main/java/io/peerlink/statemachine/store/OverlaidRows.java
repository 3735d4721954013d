package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Rows that consist of an overlay and, beneath it, the stored tables. This class alone has no stored tables. */
class OverlaidRows implements Rows {
    private final Overlay overlay;

    OverlaidRows(Overlay overlay) {
        this.overlay = overlay;
    }

    /** Returns the stored rows of a table, or null if there are none. */
    StoredRange.@Nullable Source stored(ColumnFamily family) {
        return null;
    }

    /** Reads a row that the overlay does not shadow. */
    <V extends MessageLite> @Nullable V getStored(Table<V> table, RowKey key) {
        return null;
    }

    /** Returns the row if a cache has its current value. */
    @Nullable MessageLite cached(ColumnFamily family, RowKey key) {
        return null;
    }

    @Override
    public final <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key) {
        return find(table, new RowKey(key), true);
    }

    @Override
    public final <V extends MessageLite> @Nullable V peek(Table<V> table, byte[] key) {
        return find(table, new RowKey(key), false);
    }

    private <V extends MessageLite> @Nullable V find(Table<V> table, RowKey key, boolean readsStored) {
        Change change = overlay.get(table.family(), key);
        MessageLite value = change == null ? cached(table.family(), key) : change.value();
        if (value != null) {
            return table.cast(value);
        }
        return change == null && readsStored ? getStored(table, key) : null;
    }

    @Override
    public final <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key) {
        V exact = Arrays.compareUnsigned(lowest, key) <= 0 ? peek(table, key) : null;
        if (exact != null) {
            return new Row<>(key, exact);
        }
        try (MergedRange range = MergedRange.floor(overlay, table.family(), stored(table.family()), lowest, key)) {
            return range.advance() ? range.row(table) : null;
        }
    }

    /** Avoids reading the value. */
    @Override
    public final byte @Nullable [] floorKey(Table<?> table, byte[] lowest, byte[] key) {
        if (Arrays.compareUnsigned(lowest, key) <= 0 && peek(table, key) != null) {
            return key;
        }
        try (MergedRange range = MergedRange.floor(overlay, table.family(), stored(table.family()), lowest, key)) {
            return range.advance() ? range.key() : null;
        }
    }

    @Override
    public final <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor) {
        if (Arrays.compareUnsigned(from, end) >= 0) {
            return;
        }
        // Many scans end at their first row. If that row is in memory, they need no iterator.
        V first = peek(table, from);
        if (first != null && !visitor.visit(new Row<>(from, first))) {
            return;
        }
        try (MergedRange range = ascending(table.family(), first == null ? from : KeyCodec.after(from), end)) {
            boolean more = range.advance();
            while (more) {
                more = visitor.visit(range.row(table)) && range.advance();
            }
        }
    }

    /** Visits rows with {@code lowest <= key <= highest} in descending order until the visitor returns false. */
    public <V extends MessageLite> void scanBack(Table<V> table, byte[] lowest, byte[] highest, Visitor<V> visitor) {
        try (MergedRange range =
                MergedRange.descending(overlay, table.family(), stored(table.family()), lowest, highest)) {
            boolean more = range.advance();
            while (more) {
                more = visitor.visit(range.row(table)) && range.advance();
            }
        }
    }

    final MergedRange ascending(ColumnFamily family, byte[] from, byte @Nullable [] end) {
        return MergedRange.ascending(overlay, family, stored(family), from, end);
    }
}
