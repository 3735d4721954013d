package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * Read access to all tables as of one moment: the entry being applied ({@link Transaction}) or a snapshot
 * ({@link ReadSnapshot}); or to what one entry changed ({@link ChangedRows}). Not thread-safe, if an implementation does not say so.
 */
public interface Rows {
    <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key);

    /** The row with the greatest key in {@code lowest..key}, both included. */
    <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key);

    /** The key that {@link #floor} would find. */
    default byte @Nullable [] floorKey(Table<?> table, byte[] lowest, byte[] key) {
        Row<?> row = floor(table, lowest, key);
        return row == null ? null : row.key();
    }

    /** Visits rows with {@code from <= key < end} in key order until the visitor returns false. It may change the table. */
    <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor);

    /** Of the rows whose keys are the prefix and a number, the highest number; 0 if there is none. */
    default long lastNumber(Table<?> table, byte[] prefix) {
        byte[] key = floorKey(table, prefix, KeyCodec.append(prefix, Long.MAX_VALUE));
        return key == null ? 0 : KeyCodec.lastNumber(key);
    }

    /** As {@link #scan}, of the rows whose keys are the prefix and a number from {@code first} on. */
    default <V extends MessageLite> void scanFrom(Table<V> table, byte[] prefix, long first, Visitor<V> visitor) {
        scan(table, KeyCodec.append(prefix, first), KeyCodec.endOf(prefix), visitor);
    }

    /** The row with the smallest key in {@code from..end}, the end excluded. */
    default <V extends MessageLite> @Nullable Row<V> ceiling(Table<V> table, byte[] from, byte[] end) {
        FirstRow<V> first = new FirstRow<>();
        scan(table, from, end, first);
        return first.row;
    }

    /** Called per row; the return value says whether to go on. */
    @FunctionalInterface
    interface Visitor<V extends MessageLite> {
        boolean visit(Row<V> row);
    }

    /** Keeps the first row of a scan. */
    final class FirstRow<V extends MessageLite> implements Visitor<V> {
        private @Nullable Row<V> row;

        @Override
        public boolean visit(Row<V> found) {
            row = found;
            return false;
        }
    }
}
