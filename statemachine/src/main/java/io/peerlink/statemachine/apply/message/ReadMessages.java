package io.peerlink.statemachine.apply.message;

import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the senders of the messages that a peer has read in a range of a conversation. The scan has a cost limit, because message rows
 * include the bodies and may be large. Apply thread only.
 */
final class ReadMessages {
    private final String conversation;
    private final String reader;
    private final int costMax;
    private final Map<String, List<Interval>> senders = new TreeMap<>();
    /** Senders whose latest message gets no receipt, so that their next receipt starts a new range. */
    private final Set<String> splitSenders = new TreeSet<>();

    private long cost;
    private long last;

    /**
     * @param due identifies the conversation and the reader
     * @param costMax limits the messages plus KiB read, and the number of ended ranges. The row that reaches the limit is still processed
     */
    ReadMessages(EntryState state, LatestRow rows, DueTask due, Interval part, int costMax) {
        this.conversation = due.name();
        this.reader = due.peer();
        this.costMax = costMax;
        var endings =
                UndeliveredRanges.within(state.transaction(), conversation, reader, part.first(), part.last(), costMax);
        last = endings.size() < costMax
                ? part.last()
                : Math.min(part.last(), endings.get(costMax - 1).range().last());
        for (Interval range : UndeliveredRanges.subtract(part.first(), last, endings)) {
            if (cost < costMax) {
                rows.walk(conversation, range, (first, row) -> add(range, first, row));
            }
        }
        cost += endings.size();
    }

    private boolean add(Interval range, long first, MessageRun row) {
        StoredRun run = new StoredRun(row);
        Interval part = range.clip(first, first + run.length() - 1);
        for (long sequence = part.first(); sequence <= part.last(); sequence++) {
            int offset = (int) (sequence - first);
            String sender = run.sender(offset);
            if (run.noReceipts(offset)) {
                splitSenders.add(sender);
            } else if (Entitlements.receivesFrom(conversation, sender, reader)) {
                addToReceipt(sender, range, sequence);
            }
        }
        cost += run.length() + row.getSerializedSize() / 1_024;
        if (cost < costMax) {
            return true;
        }
        last = part.last();
        return false;
    }

    private void addToReceipt(String sender, Interval range, long sequence) {
        List<Interval> ranges = senders.computeIfAbsent(sender, _ -> new ArrayList<>());
        Interval latest = ranges.isEmpty() ? null : ranges.getLast();
        if (splitSenders.remove(sender) || latest == null || latest.last() < range.first()) {
            ranges.add(new Interval(sequence, sequence));
        } else {
            ranges.set(ranges.size() - 1, new Interval(latest.first(), sequence));
        }
    }

    /** Returns the receipt ranges per sender. An ended message splits a range. */
    Map<String, List<Interval>> senders() {
        return senders;
    }

    long cost() {
        return cost;
    }

    /** Returns the last sequence that the scan covered. */
    long last() {
        return last;
    }
}
