package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Collects one page from the rows below a key prefix. The page ends at an item limit, after 1 MiB or after 10,000 rows. An instance serves one call. */
final class PageScan<T> {
    private static final int ROWS_MAX = 10_000;

    private final Rows rows;
    private final ByteString after;
    private final int itemsMax;
    private final List<T> items = new ArrayList<>();
    private ByteString last = ByteString.EMPTY;
    private long bytes;
    private int scanned;
    private boolean more;

    /** @param after {@link #next} of the previous page; empty for the first */
    PageScan(Rows rows, ByteString after, int itemsMax) {
        this.rows = rows;
        this.after = after;
        this.itemsMax = itemsMax;
    }

    /**
     * @param base the start of the prefix that cursors omit
     * @param prefix empty for the whole table
     */
    <V extends MessageLite> void scan(Table<V> table, byte[] base, byte[] prefix, Function<Row<V>, List<T>> itemsOf) {
        byte[] resume = KeyCodec.after(ByteString.copyFrom(base).concat(after).toByteArray());
        byte[] end = prefix.length == 0 ? KeyCodec.endOfNames() : KeyCodec.endOf(prefix);
        if (Arrays.compareUnsigned(resume, end) >= 0) {
            return;
        }
        rows.scan(table, Arrays.compareUnsigned(resume, prefix) > 0 ? resume : prefix, end, row -> {
            more = items.size() >= itemsMax || bytes >= StateView.HISTORY_BODY_BYTES_MAX || scanned++ == ROWS_MAX;
            if (!more) {
                charge(row.value());
                items.addAll(itemsOf.apply(row));
                last = ByteString.copyFrom(row.key()).substring(base.length);
            }
            return !more;
        });
    }

    /** Counts a row that was read for this page. */
    void charge(MessageLite row) {
        bytes += row.getSerializedSize();
    }

    List<T> items() {
        return items;
    }

    /** Returns empty on the last page. */
    ByteString next() {
        return more ? last : ByteString.EMPTY;
    }
}
