package io.peerlink.statemachine.apply.message;

import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.state.UndeliveredRanges.Ending;
import java.util.List;

/**
 * Finds how far a read mark can pass the last delivered message. Messages that expired by the routers' default are never delivered, but stay
 * unread until a mark passes them. The mark never passes a pending message. An instance serves one request. Apply thread only.
 */
final class ExpiredUnread {
    private final EntryState state;
    private final String conversation;
    private final String reader;
    private final int costMax;
    private List<Ending> endings = List.of();
    /** The first ending that the scan has not passed. */
    private int next;

    private long cost;
    private long last;

    /** @param costMax limits the endings, and the spans plus KiB, that it reads. A later mark continues behind them. */
    ExpiredUnread(EntryState state, String conversation, String reader, int costMax) {
        this.state = state;
        this.conversation = conversation;
        this.reader = reader;
        this.costMax = costMax;
    }

    /** Returns the last such message that precedes every pending one in the range, or 0. */
    long lastIn(Interval range) {
        Interval membership = Entitlements.latest(state.transaction(), conversation, reader, range.last());
        Interval stored = range.clip(state.messages().floor(conversation), Interval.OPEN);
        if (membership == null
                || stored.clip(membership.first(), membership.last()).isEmpty()) {
            return 0;
        }
        long first = Math.max(stored.first(), membership.first());
        endings = UndeliveredRanges.within(state.transaction(), conversation, reader, first, stored.last(), costMax);
        if (!endings.isEmpty()) {
            Interval scanned = stored.clip(first, endings.getLast().range().last());
            Messages.walk(
                    state.transaction(),
                    conversation,
                    scanned.first(),
                    scanned.last(),
                    (runFirst, row) -> pass(scanned, runFirst, row));
            state.chargeScan(cost + endings.size());
        }
        return last;
    }

    /** Returns false at a pending message, and at the limit. */
    private boolean pass(Interval range, long first, MessageRun row) {
        StoredRun run = new StoredRun(row);
        cost += run.spanCount() + run.bytes() / 1_024;
        for (StoredRun.Span span : run.spans()) {
            Interval part = range.clip(first + span.offset(), first + span.offset() + span.count() - 1);
            if (!Entitlements.receivesFrom(conversation, span.sender(), reader)) {
                continue;
            }
            for (long sequence = part.first(); sequence <= part.last(); ) {
                while (endings.get(next).range().last() < sequence) {
                    next++;
                }
                Ending ending = endings.get(next);
                if (!ending.range().contains(sequence)) {
                    return false;
                }
                long end = Math.min(part.last(), ending.range().last());
                last = ending.leavesUnread(run, span.offset()) ? end : last;
                sequence = end + 1;
            }
        }
        return cost < costMax;
    }
}
