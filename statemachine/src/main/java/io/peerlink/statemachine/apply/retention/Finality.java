package io.peerlink.statemachine.apply.retention;

import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;

/**
 * Computes when a run became final. A run is final for a recipient once all of its messages for that recipient are delivered or have ended.
 * Apply thread only.
 */
final class Finality {
    private final Transaction transaction;
    private final DueTask due;
    private final StoredRun run;
    private long sinceMs;
    private long rowsRead;

    /** @param due identifies the run */
    Finality(Transaction transaction, DueTask due, StoredRun run) {
        this.transaction = transaction;
        this.due = due;
        this.run = run;
    }

    /** Returns when the run became final for the recipients checked so far, or 0 if it has no messages for them. */
    long sinceMs() {
        return sinceMs;
    }

    long rowsRead() {
        return rowsRead;
    }

    /** Returns true if the given part of the run is final for this recipient. */
    boolean isFinalFor(String peer, Interval part) {
        long delivered = Marks.DELIVERED.watermark(transaction, due.name(), peer);
        var endings =
                UndeliveredRanges.within(transaction, due.name(), peer, part.first(), part.last(), Integer.MAX_VALUE);
        rowsRead += 2 + endings.size();
        long lastDelivered = lastAddressedTo(peer, UndeliveredRanges.subtract(part.first(), part.last(), endings));
        if (lastDelivered > delivered) {
            return false;
        }
        endings.forEach(ending -> sinceMs = Math.max(sinceMs, ending.atMs()));
        if (lastDelivered > 0) {
            rowsRead++;
            var at = Marks.DELIVERED.passedAt(transaction, due.name(), peer, lastDelivered);
            sinceMs = Math.max(sinceMs, at.orElse(0));
        }
        return true;
    }

    /** Returns the last sequence in these ranges that was addressed to the peer, or 0 if there is none. */
    private long lastAddressedTo(String peer, List<Interval> ranges) {
        for (int i = ranges.size() - 1; i >= 0; i--) {
            Interval range = ranges.get(i);
            for (long sequence = range.last(); sequence >= range.first(); sequence--) {
                if (Entitlements.receivesFrom(due.name(), run.sender((int) (sequence - due.number())), peer)) {
                    return sequence;
                }
            }
        }
        return 0;
    }
}
