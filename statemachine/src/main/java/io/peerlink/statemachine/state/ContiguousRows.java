package io.peerlink.statemachine.state;

import com.google.protobuf.MessageLite;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads rows that are keyed by their first sequence and leave no gaps. Each row's length gives the next key, so rows in memory need no
 * iterator.
 *
 * @param length returns the number of sequences in a row
 */
record ContiguousRows<V extends MessageLite>(Table<V> table, ToLongFunction<V> length) {
    /** The row that holds a sequence usually starts within this distance. */
    private static final int NEARBY = 8;

    /** Called for each row with its first sequence. It must return false at the last row at the latest. */
    @FunctionalInterface
    interface Visitor<V> {
        boolean visit(long first, V row);
    }

    /** Visits the rows from the one that holds {@code sequence}. Returns false if no row starts at or before it. */
    boolean walk(Rows rows, byte[] prefix, long sequence, Visitor<V> visitor) {
        Row<V> start = holder(rows, prefix, sequence);
        if (start == null) {
            return false;
        }
        long first = start.lastNumber();
        for (V row = start.value(); row != null; row = rows.peek(table, KeyCodec.append(prefix, first))) {
            if (!visitor.visit(first, row)) {
                return true;
            }
            first += length.applyAsLong(row);
        }
        rows.scanFrom(table, prefix, first, row -> visitor.visit(row.lastNumber(), row.value()));
        return true;
    }

    private @Nullable Row<V> holder(Rows rows, byte[] prefix, long sequence) {
        for (long first = sequence; first > 0 && first >= sequence - NEARBY; first--) {
            byte[] key = KeyCodec.append(prefix, first);
            V row = rows.peek(table, key);
            if (row != null && first + length.applyAsLong(row) > sequence) {
                return new Row<>(key, row);
            }
        }
        byte[] key = KeyCodec.append(prefix, sequence);
        V exact = rows.get(table, key);
        return exact != null ? new Row<>(key, exact) : rows.floor(table, prefix, key);
    }
}
