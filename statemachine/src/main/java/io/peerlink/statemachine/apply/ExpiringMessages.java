package io.peerlink.statemachine.apply;

import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.ScheduledTask;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The messages of a run whose time to live is over, and those between them that go on waiting. Immutable. */
final class ExpiringMessages {
    /** What takes as long to look at as a row to read. */
    private static final int PARTS_PER_ROW = 50;

    private final String conversation;
    private final List<Part> parts;

    /**
     * @param due names the run, and the time from which on its messages expire
     * @param upToMs up to when they do
     */
    ExpiringMessages(ScheduledTask due, StoredRun run, long upToMs) {
        this.conversation = due.name();
        List<Part> found = new ArrayList<>();
        int expiring = 0;
        for (StoredRun.Alike alike : run.alike()) {
            boolean expires = due.timeMs() <= alike.expiresAtMs() && alike.expiresAtMs() <= upToMs;
            if (expires || !found.isEmpty()) {
                long first = due.number() + alike.place();
                add(
                        found,
                        new Part(
                                alike.sender(),
                                new Interval(first, first + alike.count() - 1),
                                expires,
                                alike.noReceipts()));
            }
            expiring = expires ? found.size() : expiring;
        }
        this.parts = List.copyOf(found.subList(0, expiring));
    }

    /** Consecutive messages of one sender. */
    private record Part(String sender, Interval range, boolean expires, boolean noReceipts) {}

    private static void add(List<Part> parts, Part next) {
        Part last = parts.isEmpty() ? null : parts.get(parts.size() - 1);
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
     * What ends for one peer.
     *
     * @param ranges ascending
     * @param told the same by sender, so that a receipt's range never spans another message of the sender that goes on waiting
     *     or that was sent without receipts
     * @param rows what it takes
     */
    record Ended(List<Interval> ranges, Map<String, Told> told, long rows) {}

    /** The ranges of one sender, while they are gathered. */
    static final class Told {
        private final List<Interval> ranges = new ArrayList<>();
        private boolean unbroken;

        private void add(Interval part, List<Interval> ended) {
            for (Interval range : ended) {
                extend(ranges, range, unbroken && range.first() == part.first());
            }
            unbroken = !ended.isEmpty() && ended.get(ended.size() - 1).last() == part.last();
        }

        List<Interval> ranges() {
            return ranges;
        }
    }

    /** Of the messages that the peer lacks, if they have not ended before. */
    Ended endedFor(String peer, Interval lacked, Rows rows) {
        List<Interval> ended = new ArrayList<>();
        Map<String, Told> told = new TreeMap<>();
        Interval wanted = lacked.clip(
                parts.get(0).range().first(),
                parts.get(parts.size() - 1).range().last());
        if (wanted.isEmpty()) {
            return new Ended(ended, told, 0);
        }
        var before =
                UndeliveredRanges.within(rows, conversation, peer, wanted.first(), wanted.last(), Integer.MAX_VALUE);
        int from = 0;
        for (Part part : parts) {
            Interval range = part.range().clip(wanted.first(), wanted.last());
            if (range.isEmpty() || !Entitlements.isOwed(conversation, part.sender(), peer)) {
                continue;
            }
            while (from < before.size() && before.get(from).range().last() < range.first()) {
                from++;
            }
            List<Interval> open = part.expires()
                    ? UndeliveredRanges.subtract(range.first(), range.last(), before.subList(from, before.size()))
                    : List.of();
            for (Interval interval : open) {
                extend(
                        ended,
                        interval,
                        !ended.isEmpty() && ended.get(ended.size() - 1).last() == interval.first() - 1);
            }
            told.computeIfAbsent(part.sender(), any -> new Told()).add(range, part.noReceipts() ? List.of() : open);
        }
        long receipts = told.values().stream()
                .mapToLong(sender -> sender.ranges().size())
                .sum();
        return new Ended(ended, told, 1 + before.size() + ended.size() + receipts + parts.size() / PARTS_PER_ROW);
    }

    private static void extend(List<Interval> ranges, Interval next, boolean continues) {
        if (continues) {
            Interval before = ranges.remove(ranges.size() - 1);
            ranges.add(new Interval(before.first(), next.last()));
        } else {
            ranges.add(next);
        }
    }
}
