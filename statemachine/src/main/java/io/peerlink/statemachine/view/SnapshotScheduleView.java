package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Schedule;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.RestoreHold;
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

/** Reads schedules. Each call uses its own snapshot. Thread-safe. */
final class SnapshotScheduleView implements ScheduleView {
    private final RocksStore store;

    private final LongSupplier clockMs;

    SnapshotScheduleView(RocksStore store, LongSupplier clockMs) {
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
            return RestoreHold.isOn(rows);
        }
    }

    @Override
    public long overdueMs() {
        long nowMs = clockMs.getAsLong();
        try (ReadSnapshot rows = store.backgroundSnapshot()) {
            return nowMs - DueTask.earliest(rows, DueTask.Type.SCHEDULE, nowMs).orElse(nowMs);
        }
    }
}
