package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Read access to a consistent state of the tables: the entry being applied ({@link Transaction}), a snapshot ({@link ReadSnapshot}), or the
 * recent changes alone ({@link RocksStore#recentChanges}). Not thread-safe unless the implementation says so.
 */
public interface Rows {
    <V extends MessageLite> @Nullable V get(Table<V> table, byte[] key);

    /** Returns the row if it is in memory. Null does not mean that the table lacks it. */
    <V extends MessageLite> @Nullable V peek(Table<V> table, byte[] key);

    /** Returns the row with the greatest key in {@code lowest..key}, both included. */
    <V extends MessageLite> @Nullable Row<V> floor(Table<V> table, byte[] lowest, byte[] key);

    /** Returns the key that {@link #floor} would find. */
    byte @Nullable [] floorKey(Table<?> table, byte[] lowest, byte[] key);

    /** Visits rows with {@code from <= key < end} in key order until the visitor returns false. The visitor may change the table. */
    <V extends MessageLite> void scan(Table<V> table, byte[] from, byte[] end, Visitor<V> visitor);

    /** Returns the highest number that follows the prefix in any key, or 0 if there is none. */
    default long lastNumber(Table<?> table, byte[] prefix) {
        byte[] key = floorKey(table, prefix, KeyCodec.append(prefix, Long.MAX_VALUE));
        return key == null ? 0 : KeyCodec.lastNumber(key);
    }

    /** Like {@link #scan}, but visits the keys that consist of the prefix and a number of at least {@code first}. */
    default <V extends MessageLite> void scanFrom(Table<V> table, byte[] prefix, long first, Visitor<V> visitor) {
        scan(table, KeyCodec.append(prefix, first), KeyCodec.endOf(prefix), visitor);
    }

    /** Returns the row with the smallest key in {@code from..end}, the end excluded. */
    default <V extends MessageLite> @Nullable Row<V> ceiling(Table<V> table, byte[] from, byte[] end) {
        FirstRow<V> first = new FirstRow<>();
        scan(table, from, end, first);
        return first.row;
    }

    /** Returns the value of the first row whose key consists of the prefix and a number of at least {@code first}, or null. */
    default <V extends MessageLite> @Nullable V firstFrom(Table<V> table, byte[] prefix, long first) {
        Row<V> row = ceiling(table, KeyCodec.append(prefix, first), KeyCodec.endOf(prefix));
        return row == null ? null : row.value();
    }

    /** Returns the first rows in {@code from..end}, the end excluded. The page also ends after 512 KiB, so only an empty page shows the end. */
    default <V extends MessageLite> List<Row<V>> page(Table<V> table, byte[] from, byte[] end, int rowsMax) {
        List<Row<V>> page = new ArrayList<>();
        long[] bytes = {0};
        if (Arrays.compareUnsigned(from, end) < 0) {
            scan(table, from, end, row -> {
                page.add(row);
                bytes[0] += row.value().getSerializedSize();
                return page.size() < rowsMax && bytes[0] < 512 * 1_024;
            });
        }
        return page;
    }

    /** Called for each row. Returns false to stop the scan. */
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
