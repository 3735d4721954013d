package io.peerlink.statemachine.view;

import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the jobs of one lease. Jobs with order keys are scattered over a few message rows, so it keeps those. An instance serves one call. */
final class LeasedJobReader {
    private final Rows rows;
    private final MessageReader messages;
    private final String queue;
    private final NavigableMap<Long, MessageReader.Found> runs = new TreeMap<>();

    LeasedJobReader(Rows rows, MessageReader messages, String queue) {
        this.rows = rows;
        this.messages = messages;
        this.queue = queue;
    }

    void read(Outcome.LeasedRange range, List<MessagesView> jobs) {
        for (long sequence = range.first(); sequence <= range.last(); ) {
            MessageReader.Found found = message(sequence);
            JobRange row = job(sequence);
            if (found == null || row == null) {
                sequence++;
                continue;
            }
            MessagesView batch = SnapshotQueueView.withExpiry(
                    found.view(sequence, Math.min(range.last(), row.last()) - sequence + 1, Long.MAX_VALUE), row);
            jobs.add(batch);
            sequence += batch.bodies().size();
        }
    }

    private MessageReader.@Nullable Found message(long sequence) {
        var known = runs.floorEntry(sequence);
        if (known != null && known.getValue().holds(sequence)) {
            return known.getValue();
        }
        MessageReader.Found found = messages.find(queue, sequence);
        if (found != null) {
            runs.put(found.first(), found);
        }
        return found;
    }

    /** A lease isolates its jobs, so their row usually starts with the wanted one and needs no seek. */
    private @Nullable JobRange job(long sequence) {
        var run = rows.get(Tables.JOBS, KeyCodec.numbered(queue, sequence));
        return run != null ? new JobRange(sequence, run) : JobRange.find(rows, queue, sequence, sequence);
    }
}
