package io.peerlink.statemachine.state;

import io.peerlink.state.v1.MarkRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.OptionalLong;

/**
 * A peer's delivery or read progress in a conversation. Each advance of the watermark adds a row, which records when the covered messages
 * were delivered or read. The highest row is the watermark and is never deleted. Immutable.
 *
 * @param table the table of delivered marks or of read marks
 */
public record Marks(Table<MarkRecord> table) {
    public static final Marks DELIVERED = new Marks(Tables.DELIVERED_MARKS);
    public static final Marks READ = new Marks(Tables.READ_MARKS);

    /** Returns the highest marked sequence, or 0 if there is none. */
    public long watermark(Rows rows, String conversation, String peer) {
        return rows.lastNumber(table, KeyCodec.prefix(conversation, peer));
    }

    /** Returns when the watermark reached this message, or empty if it has not. */
    public OptionalLong passedAt(Rows rows, String conversation, String peer, long sequence) {
        byte[] prefix = KeyCodec.prefix(conversation, peer);
        var row = rows.ceiling(table, KeyCodec.append(prefix, sequence), KeyCodec.endOf(prefix));
        return row == null ? OptionalLong.empty() : OptionalLong.of(row.value().getAtMs());
    }

    /** A new watermark and when it was reached. */
    public record Step(long upToSequence, long atMs) {}

    /**
     * Raises the watermark.
     *
     * @param oldestSequence the oldest stored message; the previous watermark is deleted if it is below this sequence
     */
    public void raise(Transaction transaction, String conversation, String peer, Step step, long oldestSequence) {
        if (oldestSequence > 1) {
            long before = watermark(transaction, conversation, peer);
            if (before > 0 && before < oldestSequence) {
                transaction.delete(table, KeyCodec.numbered(conversation, peer, before));
            }
        }
        add(transaction, conversation, peer, step);
    }

    /** Raises the watermark without reading. */
    public void add(Transaction transaction, String conversation, String peer, Step step) {
        transaction.put(
                table,
                KeyCodec.numbered(conversation, peer, step.upToSequence()),
                MarkRecord.newBuilder().setAtMs(step.atMs()).build());
    }

    /** Deletes the marks of trimmed messages, except the watermark. */
    public void forget(Transaction transaction, String peer, PruneProgress progress) {
        long watermark = watermark(transaction, progress.conversation(), peer);
        progress.visit(transaction, table, peer, watermark, row -> transaction.delete(table, row.key()));
    }
}
