package io.peerlink.statemachine.state;

import com.google.protobuf.MessageLite;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.function.Consumer;

/**
 * How far one go gets with forgetting what became of messages that are no longer stored. Behind a message that waited for weeks
 * there may be a row for each ack of these weeks: a peer's share of each table is bounded, and where one is used up, the go
 * ends there for all. Apply thread only.
 */
public final class PruneProgress {
    private final String conversation;
    private final long first;
    private final int shareRows;
    private long last;
    private long rows;

    public PruneProgress(String conversation, Interval wanted, int shareRows) {
        this.conversation = conversation;
        this.first = wanted.first();
        this.last = wanted.last();
        this.shareRows = shareRows;
    }

    public String conversation() {
        return conversation;
    }

    /** Everything up to this sequence is forgotten, for the peers that had their turn. */
    public long last() {
        return last;
    }

    /** How many rows were looked at. */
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
            if (rows - before == shareRows) {
                last = row.lastNumber();
                return false;
            }
            return true;
        });
    }
}
