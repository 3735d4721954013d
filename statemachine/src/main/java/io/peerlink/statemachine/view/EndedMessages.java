package io.peerlink.statemachine.view;

import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Determines which messages in a peer's inbox have ended, reading the ended ranges in batches. Calls for one conversation must be in
 * ascending sequence order, as in the inbox. An instance serves one query.
 */
final class EndedMessages {
    private static final int PORTION = 256;

    private final Rows rows;
    private final String peer;
    private final Map<String, Known> known = new TreeMap<>();

    EndedMessages(Rows rows, String peer) {
        this.rows = rows;
        this.peer = peer;
    }

    /** All ended ranges of one conversation within the covered interval. */
    private record Known(Interval covered, List<UndeliveredRanges.Ending> endings) {}

    /** Returns the parts of {@code first..last} that have not ended, in ascending order. */
    List<Interval> owed(String conversation, long first, long last) {
        List<Interval> owed = new ArrayList<>();
        long from = first;
        while (from <= last) {
            Known portion = portion(conversation, from);
            long upTo = Math.min(last, portion.covered().last());
            owed.addAll(UndeliveredRanges.subtract(from, upTo, portion.endings()));
            from = upTo + 1;
        }
        return List.copyOf(owed);
    }

    private Known portion(String conversation, long sequence) {
        Known portion = known.get(conversation);
        if (portion == null || !portion.covered().contains(sequence)) {
            var endings = UndeliveredRanges.within(rows, conversation, peer, sequence, Interval.OPEN, PORTION);
            long last = endings.size() < PORTION
                    ? Interval.OPEN
                    : endings.get(PORTION - 1).range().last();
            portion = new Known(new Interval(sequence, last), endings);
            known.put(conversation, portion);
        }
        return portion;
    }
}
