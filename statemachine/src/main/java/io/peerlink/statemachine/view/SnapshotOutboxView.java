package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Schedule;
import io.peerlink.state.v1.ErasurePhase;
import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.PurgeRecord;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.OutboxView;
import io.peerlink.statemachine.OutboxView.ErasureState;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Hold;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Purges;
import io.peerlink.statemachine.state.ScheduledTask;
import io.peerlink.statemachine.state.Schedules;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Reads schedules, erasures and purges. Each call uses its own snapshot. Thread-safe. */
final class SnapshotOutboxView implements OutboxView {
    private final RocksStore store;
    private final LongSupplier clockMs;

    SnapshotOutboxView(RocksStore store, LongSupplier clockMs) {
        this.store = store;
        this.clockMs = clockMs;
    }

    @Override
    public Optional<Schedule> schedule(String sender, long id) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(Schedules.find(rows, sender, id))
                    .map(record -> Schedules.view(sender, id, record));
        }
    }

    @Override
    public SchedulePage schedules(String sender, String conversation, ByteString after, int schedulesMax) {
        byte[] own = sender.isEmpty() ? new byte[0] : KeyCodec.prefix(sender);
        byte[] prefix = conversation.isEmpty() ? own : KeyCodec.prefix(sender, conversation);
        try (ReadSnapshot rows = store.snapshot()) {
            PageScan<Schedule> page = new PageScan<>(rows, after, schedulesMax);
            page.scan(
                    Tables.SCHEDULE_INDEX,
                    own,
                    prefix,
                    row -> pending(rows, KeyCodec.nameAt(row.key(), 0), row.lastNumber(), page));
            return new SchedulePage(page.items(), page.next());
        }
    }

    @Override
    public SchedulePage scheduledJobs(String queue, ByteString after, int schedulesMax) {
        byte[] prefix = KeyCodec.prefix(queue);
        try (ReadSnapshot rows = store.snapshot()) {
            PageScan<Schedule> page = new PageScan<>(rows, after, schedulesMax);
            page.scan(
                    Tables.SCHEDULED_JOBS,
                    prefix,
                    prefix,
                    row -> pending(rows, Schedules.senderOfJob(row.key()), row.lastNumber(), page));
            return new SchedulePage(page.items(), page.next());
        }
    }

    private static List<Schedule> pending(Rows rows, String sender, long id, PageScan<Schedule> page) {
        ScheduleRecord record = Objects.requireNonNull(Schedules.find(rows, sender, id));
        page.charge(record);
        return List.of(Schedules.view(sender, id, record));
    }

    @Override
    public SchedulePage failedSchedules(String sender, String conversation, ByteString after, int schedulesMax) {
        byte[] prefix = KeyCodec.prefix(sender);
        try (ReadSnapshot rows = store.snapshot()) {
            PageScan<Schedule> page = new PageScan<>(rows, after, schedulesMax);
            page.scan(Tables.SCHEDULES, prefix, prefix, row -> {
                ScheduleRecord record = row.value();
                boolean listed = record.getState() == ScheduleState.SCHEDULE_FAILED
                        && (conversation.isEmpty() || conversation.equals(record.getConversation()));
                return listed ? List.of(Schedules.view(sender, row.lastNumber(), record)) : List.of();
            });
            return new SchedulePage(page.items(), page.next());
        }
    }

    @Override
    public boolean isOnHold() {
        try (ReadSnapshot rows = store.snapshot()) {
            return Hold.isOn(rows);
        }
    }

    @Override
    public Optional<StateView.RecipientView> erasedRecipient(String sender, String conversation, long sequence) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Conversations.otherSide(conversation, sender)
                    .filter(peer -> sequence > 0 && rows.get(Tables.ERASURES, KeyCodec.name(peer)) != null)
                    .map(peer -> StatusReader.recipient(rows, conversation, sequence, peer, 0))
                    .filter(recipient -> recipient.state() != StateView.RecipientState.SENT)
                    // Below the floor, an ending may have been pruned, and the watermark alone would claim a delivery.
                    .filter(recipient ->
                            recipient.deliveredAtMs() == 0 || sequence >= Floors.of(rows, conversation, 1));
        }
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

    @Override
    public long overdueMs() {
        long nowMs = clockMs.getAsLong();
        try (ReadSnapshot rows = store.backgroundSnapshot()) {
            return nowMs
                    - ScheduledTask.earliest(rows, ScheduledTask.Type.SCHEDULE, nowMs)
                            .orElse(nowMs);
        }
    }

    @Override
    public Optional<Erasure> erasure(String peer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(rows.get(Tables.ERASURES, KeyCodec.name(peer)))
                    .map(record ->
                            new Erasure(state(rows, record), record.getRequestedAtMs(), record.getDeletedAtMs()));
        }
    }

    private static ErasureState state(Rows rows, ErasureRecord erasure) {
        if (erasure.getPhase() != ErasurePhase.ERASING_DONE) {
            return ErasureState.HIDDEN;
        }
        return Purges.read(rows).getCompletedIndex() > erasure.getDeletedIndex()
                ? ErasureState.PURGED
                : ErasureState.DELETED;
    }

    @Override
    public Purge purge() {
        try (ReadSnapshot rows = store.snapshot()) {
            PurgeRecord purge = Purges.read(rows);
            return new Purge(
                    purge.getRequestedIndex() > purge.getCompletedIndex() ? purge.getRequestedIndex() : 0,
                    purge.getPendingSinceMs());
        }
    }
}
