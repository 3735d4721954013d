package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows that one committed entry changed, with their final values. Immutable and thread-safe. */
final class ChangedRows implements Rows {
    private static final Change[] NONE = {};

    private final Map<ColumnFamily, Change[]> changes;

    /** @param changes sorted by key */
    ChangedRows(Map<ColumnFamily, Change[]> changes) {
        this.changes = changes;
    }

    private Change[] of(Table<?> table) {
        return changes.getOrDefault(table.family(), NONE);
    }

    /** Returns the key's index, or a negative insertion point as {@link Arrays#binarySearch} does. */
    private static int find(Change[] rows, byte[] key) {
        int low = 0;
        int high = rows.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Arrays.compareUnsigned(rows[middle].key().bytes(), key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    @Override
    public <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key) {
        Change[] rows = of(table);
        int at = find(rows, key);
        MessageLite value = at < 0 ? null : rows[at].value();
        return value == null ? null : table.cast(value);
    }

    @Override
    public <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key) {
        Change[] rows = of(table);
        int at = find(rows, key);
        for (int i = at < 0 ? -at - 2 : at; i >= 0; i--) {
            byte[] found = rows[i].key().bytes();
            if (Arrays.compareUnsigned(found, lowest) < 0) {
                return null;
            }
            MessageLite value = rows[i].value();
            if (value != null) {
                return new Row<>(found, table.cast(value));
            }
        }
        return null;
    }

    @Override
    public <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor) {
        Change[] rows = of(table);
        int at = find(rows, from);
        for (int i = at < 0 ? -at - 1 : at; i < rows.length; i++) {
            byte[] found = rows[i].key().bytes();
            if (Arrays.compareUnsigned(found, end) >= 0) {
                return;
            }
            MessageLite value = rows[i].value();
            if (value != null && !visitor.visit(new Row<>(found, table.cast(value)))) {
                return;
            }
        }
    }
}
