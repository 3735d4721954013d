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
    private static final int BATCH_SIZE = 256;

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
    List<Interval> pending(String conversation, long first, long last) {
        List<Interval> pending = new ArrayList<>();
        long from = first;
        while (from <= last) {
            Known batch = batch(conversation, from);
            long upTo = Math.min(last, batch.covered().last());
            pending.addAll(UndeliveredRanges.subtract(from, upTo, batch.endings()));
            from = upTo + 1;
        }
        return List.copyOf(pending);
    }

    private Known batch(String conversation, long sequence) {
        Known batch = known.get(conversation);
        if (batch == null || !batch.covered().contains(sequence)) {
            var endings = UndeliveredRanges.within(rows, conversation, peer, sequence, Interval.OPEN, BATCH_SIZE);
            long last = endings.size() < BATCH_SIZE
                    ? Interval.OPEN
                    : endings.get(BATCH_SIZE - 1).range().last();
            batch = new Known(new Interval(sequence, last), endings);
            known.put(conversation, batch);
        }
        return batch;
    }
}
