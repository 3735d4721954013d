package io.peerlink.statemachine.state;

import com.google.protobuf.MessageLite;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.function.Consumer;

/**
 * Tracks how far one pass gets in pruning the delivery state of trimmed messages.
 *
 * <p>A message that waited for weeks may be followed by one row for each ack of those weeks. A pass therefore visits a
 * bounded number of rows per peer and table. When one peer reaches the bound, the pass ends at that sequence for all
 * peers. Apply thread only.
 */
public final class PruneProgress {
    private final String conversation;
    private final long first;
    private final int peerRowsMax;
    private long last;
    private long rows;

    public PruneProgress(String conversation, Interval wanted, int peerRowsMax) {
        this.conversation = conversation;
        this.first = wanted.first();
        this.last = wanted.last();
        this.peerRowsMax = peerRowsMax;
    }

    public String conversation() {
        return conversation;
    }

    /** Returns the sequence up to which the state of the visited peers has been pruned. */
    public long last() {
        return last;
    }

    /** Returns the number of rows visited. */
    public long rows() {
        return rows;
    }

    /** Visits a peer's rows, keyed by a sequence below {@code end}. */
    <V extends MessageLite> void visit(
            Transaction transaction, Table<V> table, String peer, long end, Consumer<Row<V>> visitor) {
        long below = Math.min(last + 1, end);
        if (first >= below) {
            return;
        }
        long before = rows;
        transaction.scanFrom(table, KeyCodec.prefix(conversation, peer), first, row -> {
            if (row.lastNumber() >= below) {
                return false;
            }
            visitor.accept(row);
            rows++;
            if (rows - before == peerRowsMax) {
                last = row.lastNumber();
                return false;
            }
            return true;
        });
    }
}
