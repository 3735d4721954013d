package io.peerlink.statemachine.apply;

import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.ScheduledTask;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;

/** Since when a run has been final for its recipients: what was for them was delivered, or ended. Apply thread only. */
final class Finality {
    private final Transaction transaction;
    private final ScheduledTask due;
    private final StoredRun run;
    private long sinceMs;
    private long looked;

    /**
     * @param due names the run
     */
    Finality(Transaction transaction, ScheduledTask due, StoredRun run) {
        this.transaction = transaction;
        this.due = due;
        this.run = run;
    }

    /** For those who were asked about; 0 if nothing was for them. */
    long sinceMs() {
        return sinceMs;
    }

    /** How many rows were looked at. */
    long looked() {
        return looked;
    }

    /** Whether it is final for this recipient too, in the part of it that was for one. */
    boolean isFinalFor(String peer, Interval part) {
        long delivered = Marks.DELIVERED.watermark(transaction, due.name(), peer);
        var endings =
                UndeliveredRanges.within(transaction, due.name(), peer, part.first(), part.last(), Integer.MAX_VALUE);
        looked += 2 + endings.size();
        long lastDelivered = lastOwed(peer, UndeliveredRanges.subtract(part.first(), part.last(), endings));
        if (lastDelivered > delivered) {
            return false;
        }
        endings.forEach(ending -> sinceMs = Math.max(sinceMs, ending.atMs()));
        if (lastDelivered > 0) {
            looked++;
            var at = Marks.DELIVERED.passedAt(transaction, due.name(), peer, lastDelivered);
            sinceMs = Math.max(sinceMs, at.orElse(0));
        }
        return true;
    }

    /** The last message in these ranges that was for the peer; 0: none. */
    private long lastOwed(String peer, List<Interval> ranges) {
        for (int i = ranges.size() - 1; i >= 0; i--) {
            Interval range = ranges.get(i);
            for (long sequence = range.last(); sequence >= range.first(); sequence--) {
                if (Entitlements.isOwed(due.name(), run.sender((int) (sequence - due.number())), peer)) {
                    return sequence;
                }
            }
        }
        return 0;
    }
}
