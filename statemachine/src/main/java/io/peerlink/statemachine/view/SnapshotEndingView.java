package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.EndingView;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.util.List;
import java.util.Optional;

/** Reads final states, failure reasons and instance labels. Each call uses its own snapshot. Thread-safe. */
final class SnapshotEndingView implements EndingView {
    private final RocksStore store;

    SnapshotEndingView(RocksStore store) {
        this.store = store;
    }

    @Override
    public Optional<FinalStatus> finalStatus(String sender, String conversation, long sequence) {
        try (ReadSnapshot rows = store.snapshot()) {
            return FinalStateReader.read(rows, sender, conversation, sequence);
        }
    }

    @Override
    public ReasonPage failureReasons(String peer, String conversation, ByteString after, int reasonsMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return FailureReasonReader.read(rows, peer, conversation, after, reasonsMax);
        }
    }

    @Override
    public LabelPage instanceLabels(String peer, String queue, ByteString after, int labelsMax) {
        byte[] prefix = KeyCodec.prefix(queue);
        try (ReadSnapshot rows = store.snapshot()) {
            PageScan<Label> page = new PageScan<>(rows, after, labelsMax);
            if (Entitlements.isParticipant(rows, queue, peer) || FormerMembers.find(rows, queue, peer) != null) {
                page.scan(
                        Tables.JOBS, prefix, prefix, row -> labels(peer, new JobRange(row.lastNumber(), row.value())));
            }
            return new LabelPage(page.items(), page.next());
        }
    }

    private static List<Label> labels(String peer, JobRange jobs) {
        return jobs.attempts()
                .filter(attempt -> attempt.getWorker().equals(peer)
                        && !attempt.getInstance().isEmpty())
                .map(attempt -> new Label(jobs.first(), jobs.last(), attempt.getInstance()))
                .distinct()
                .toList();
    }
}
