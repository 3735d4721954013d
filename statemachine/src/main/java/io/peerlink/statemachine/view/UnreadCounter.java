package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Rows;
import java.util.List;

/**
 * Counts a peer's unread messages and mentions in one conversation, with bounded work. The last sender's streak is counted from the conversation's
 * record, and only the messages before it are read. An instance serves one call.
 */
final class UnreadCounter {
    private static final int ENDINGS_MAX = 200;
    private static final int MENTIONS_MAX = 1_000;
    private static final int MENTION_BYTES = 256;
    /** The fixed cost of reading a row, in addition to its size. */
    private static final int ROW_BYTES = 4 * 1024;
    /** About 250 small rows. */
    private static final long COST_MAX = 1024 * 1024;

    private final Rows rows;
    private final MessageReader messages;
    private final String conversation;
    private final String peer;
    private long unread;
    private long mentions;
    private long cost;
    private boolean isMinimum;

    UnreadCounter(Rows rows, MessageReader messages, String conversation, String peer) {
        this.rows = rows;
        this.messages = messages;
        this.conversation = conversation;
        this.peer = peer;
    }

    long unread() {
        return unread;
    }

    long mentions() {
        return mentions;
    }

    boolean isMinimum() {
        return isMinimum;
    }

    /** Returns the cost in bytes read. */
    long cost() {
        return cost;
    }

    /** Messages that have ended do not count, because no read mark can pass them. Neither do retracted ones. */
    void count(ConversationRecord record, Interval range) {
        if (range.isEmpty()) {
            return;
        }
        var endings = UndeliveredRanges.within(rows, conversation, peer, range.first(), range.last(), ENDINGS_MAX);
        isMinimum = endings.size() == ENDINGS_MAX;
        long last = isMinimum ? endings.get(ENDINGS_MAX - 1).range().last() : range.last();
        List<Interval> parts = UndeliveredRanges.subtract(range.first(), last, endings);
        for (Interval open : parts) {
            add(record.getLastSender(), open.clip(record.getStreakAfter() + 1, Interval.OPEN));
            countStored(open.clip(1, record.getStreakAfter()));
        }
        if (unread > 0 || isMinimum) {
            List<Long> found = LabelIndex.find(rows, conversation, peer, range.clip(1, last), MENTIONS_MAX);
            mentions = found.stream()
                    .filter(sequence -> parts.stream().anyMatch(part -> part.contains(sequence)))
                    .count();
            isMinimum |= found.size() == MENTIONS_MAX;
            unread = Math.max(unread, mentions);
            cost += (long) MENTION_BYTES * found.size();
        }
    }

    private void countStored(Interval range) {
        for (long sequence = range.last(); sequence >= range.first(); ) {
            if (cost >= COST_MAX) {
                isMinimum = true;
                return;
            }
            MessageReader.Found found = messages.floor(conversation, sequence);
            if (found == null) {
                return;
            }
            for (StoredRun.Span span : found.run().spans()) {
                long first = found.first() + span.offset();
                if (!span.retracted()) {
                    add(span.sender(), range.clip(first, first + span.count() - 1));
                }
            }
            cost += ROW_BYTES + found.run().bytes();
            sequence = found.first() - 1;
        }
    }

    private void add(String sender, Interval part) {
        if (!part.isEmpty() && Entitlements.receivesFrom(conversation, sender, peer)) {
            unread += part.last() - part.first() + 1;
        }
    }
}
