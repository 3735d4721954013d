package io.peerlink.statemachine.apply.message;

import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.store.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Caches the most recently read message row. Without it, marking messages read one at a time would reread the same large row for each
 * message. The cache is valid only while no row is deleted, so it is cleared for each command. Apply thread only.
 */
final class LatestRow {
    private final Transaction transaction;
    private String conversation = "";
    private Interval messages = new Interval(1, 0);
    private @Nullable MessageRun row;
    private long cost;

    LatestRow(Transaction transaction) {
        this.transaction = transaction;
    }

    void forget() {
        row = null;
    }

    /** Returns and resets the cost of the rows read, counted as messages plus KiB. */
    long takeCost() {
        long taken = cost;
        cost = 0;
        return taken;
    }

    /** Like {@link Messages#walk}, but uses the cached row if it covers the range. */
    void walk(String inConversation, Interval range, Messages.RowVisitor visitor) {
        MessageRun latest = row;
        if (latest != null
                && inConversation.equals(conversation)
                && messages.first() <= range.first()
                && range.last() <= messages.last()) {
            visitor.visit(messages.first(), latest);
            return;
        }
        Messages.walk(transaction, inConversation, range.first(), range.last(), (first, next) -> {
            conversation = inConversation;
            messages = new Interval(first, first + new StoredRun(next).length() - 1);
            row = next;
            cost += messages.last() - first + 1 + next.getSerializedSize() / 1_024;
            return visitor.visit(first, next);
        });
    }
}
