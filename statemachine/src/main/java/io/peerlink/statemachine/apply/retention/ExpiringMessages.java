package io.peerlink.statemachine.apply.retention;

import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The expired messages of one run, together with the unexpired messages between them. Immutable. */
final class ExpiringMessages {
    /** Scanning this many parts costs about as much as reading one row. */
    private static final int PARTS_PER_ROW = 50;

    private final String conversation;
    private final List<Part> parts;

    /**
     * @param due identifies the run and the earliest expiry time to process
     * @param upToMs the latest expiry time to process
     */
    ExpiringMessages(DueTask due, StoredRun run, long upToMs) {
        this.conversation = due.name();
        List<Part> found = new ArrayList<>();
        int expiring = 0;
        for (StoredRun.Span span : run.spans()) {
            boolean expires = due.timeMs() <= span.expiresAtMs() && span.expiresAtMs() <= upToMs;
            if (expires || !found.isEmpty()) {
                long first = due.number() + span.offset();
                add(
                        found,
                        new Part(
                                span.sender(),
                                new Interval(first, first + span.count() - 1),
                                expires,
                                span.noReceipts()));
            }
            expiring = expires ? found.size() : expiring;
        }
        this.parts = List.copyOf(found.subList(0, expiring));
    }

    /** Consecutive messages of one sender. */
    private record Part(String sender, Interval range, boolean expires, boolean noReceipts) {}

    private static void add(List<Part> parts, Part next) {
        Part last = parts.isEmpty() ? null : parts.getLast();
        if (last != null
                && last.expires() == next.expires()
                && last.noReceipts() == next.noReceipts()
                && last.sender().equals(next.sender())) {
            Interval both = new Interval(last.range().first(), next.range().last());
            parts.set(parts.size() - 1, new Part(last.sender(), both, last.expires(), last.noReceipts()));
        } else {
            parts.add(next);
        }
    }

    /**
     * The messages that expire for one peer.
     *
     * @param ranges ascending
     * @param receiptsBySender the receipt ranges per sender. A range never spans a message of that sender that is still pending or was sent without
     *     receipts
     * @param rows the cost in rows
     */
    record Ended(List<Interval> ranges, Map<String, ReceiptRanges> receiptsBySender, long rows) {}

    /** Accumulates the receipt ranges of one sender. */
    static final class ReceiptRanges {
        private final List<Interval> ranges = new ArrayList<>();
        private boolean contiguous;

        private void add(Interval part, List<Interval> ended) {
            for (Interval range : ended) {
                extend(ranges, range, contiguous && range.first() == part.first());
            }
            contiguous = !ended.isEmpty() && ended.getLast().last() == part.last();
        }

        List<Interval> ranges() {
            return ranges;
        }
    }

    /** Returns the messages in {@code unconfirmed} that expire for the peer, excluding those that have already ended. */
    Ended endedFor(String peer, Interval unconfirmed, Rows rows) {
        List<Interval> ended = new ArrayList<>();
        Map<String, ReceiptRanges> receiptsBySender = new TreeMap<>();
        Interval wanted = unconfirmed.clip(
                parts.get(0).range().first(), parts.getLast().range().last());
        if (wanted.isEmpty()) {
            return new Ended(ended, receiptsBySender, 0);
        }
        var before =
                UndeliveredRanges.within(rows, conversation, peer, wanted.first(), wanted.last(), Integer.MAX_VALUE);
        int from = 0;
        for (Part part : parts) {
            Interval range = part.range().clip(wanted.first(), wanted.last());
            if (range.isEmpty() || !Entitlements.receivesFrom(conversation, part.sender(), peer)) {
                continue;
            }
            while (from < before.size() && before.get(from).range().last() < range.first()) {
                from++;
            }
            List<Interval> open = part.expires()
                    ? UndeliveredRanges.subtract(range.first(), range.last(), before.subList(from, before.size()))
                    : List.of();
            for (Interval interval : open) {
                extend(ended, interval, !ended.isEmpty() && ended.getLast().last() == interval.first() - 1);
            }
            receiptsBySender
                    .computeIfAbsent(part.sender(), _ -> new ReceiptRanges())
                    .add(range, part.noReceipts() ? List.of() : open);
        }
        long receipts = receiptsBySender.values().stream()
                .mapToLong(sender -> sender.ranges().size())
                .sum();
        return new Ended(
                ended, receiptsBySender, 1 + before.size() + ended.size() + receipts + parts.size() / PARTS_PER_ROW);
    }

    private static void extend(List<Interval> ranges, Interval next, boolean continues) {
        if (continues) {
            Interval before = ranges.removeLast();
            ranges.add(new Interval(before.first(), next.last()));
        } else {
            ranges.add(next);
        }
    }
}
