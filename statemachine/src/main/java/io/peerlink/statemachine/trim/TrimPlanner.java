package io.peerlink.statemachine.trim;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Trim;
import io.peerlink.state.v1.AppliedRecord;
import io.peerlink.state.v1.SweepRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.MessageRetention;
import io.peerlink.statemachine.TrimView;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.Arrays;
import java.util.Optional;

/** Makes each plan from its own snapshot. Thread-safe. */
public final class TrimPlanner implements TrimView {
    private final RocksStore store;

    public TrimPlanner(RocksStore store) {
        this.store = store;
    }

    /** Fills a plan. */
    @FunctionalInterface
    private interface Scan {
        Progress run(Rows rows, long clockMs, Trim.Builder trim);
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Progress(byte[] next, boolean finished) {
        static Progress of(Optional<byte[]> resumeAt, byte[] end) {
            return new Progress(resumeAt.orElse(end), resumeAt.isEmpty());
        }
    }

    @Override
    public Plan history(ByteString from, MessageRetention retention, long nowMs, int keysMax) {
        return plan(from, (rows, clockMs, trim) -> {
            Optional<String> resumeAt = new HistoryScan(rows, retention, nowMs, clockMs, new PlanBudget(keysMax), trim)
                    .scan(from.toByteArray());
            trim.setResumeAt(resumeAt.orElse(""));
            return Progress.of(resumeAt.map(KeyCodec::name), new byte[0]);
        });
    }

    @Override
    public Plan shortHistory(ByteString from, MessageRetention retention, long nowMs, int keysMax) {
        return plan(
                from,
                (rows, clockMs, trim) -> Progress.of(
                        new HistoryScan(rows, retention, nowMs, clockMs, new PlanBudget(keysMax), trim)
                                .scanShort(from.toByteArray())
                                .map(KeyCodec::name),
                        new byte[0]));
    }

    @Override
    public ByteString storedPosition() {
        try (ReadSnapshot rows = store.snapshot()) {
            return Floors.sweep(rows).getResumeAtBytes();
        }
    }

    @Override
    public Plan expiries(ByteString from, long aheadMs, int keysMax) {
        return plan(from, (rows, clockMs, trim) -> {
            // Tasks that are due already belong to the next tick.
            byte[] start = max(from.toByteArray(), DueTask.endKey(DueTask.Type.EXPIRY, clockMs));
            byte[] end = max(start, DueTask.endKey(DueTask.Type.EXPIRY, clockMs + aheadMs));
            TaskScan tasks = new TaskScan(rows, new PlanBudget(keysMax), trim);
            return Progress.of(tasks.scan(start, end, tasks::hasNothingToExpire), end);
        });
    }

    @Override
    public Plan obsoleteTasks(ByteString from, int keysMax) {
        return plan(from, (rows, clockMs, trim) -> {
            byte[] first = DueTask.firstKey(DueTask.Type.RETENTION);
            byte[] end = KeyCodec.endOf(first);
            TaskScan tasks = new TaskScan(rows, new PlanBudget(keysMax), trim);
            return Progress.of(tasks.scan(max(from.toByteArray(), first), end, _ -> true), end);
        });
    }

    private Plan plan(ByteString from, Scan scan) {
        try (ReadSnapshot rows = store.backgroundSnapshot()) {
            AppliedRecord applied = rows.get(Tables.APPLIED, Tables.appliedKey());
            if (applied == null || applied.getClusterFormat() < Formats.APPLICATIONS) {
                return new Plan(Optional.empty(), from, true);
            }
            SweepRecord sweep = Floors.sweep(rows);
            Trim.Builder trim =
                    Trim.newBuilder().setNumber(sweep.getTrims() + 1).setResumeAt(sweep.getResumeAt());
            Progress progress = scan.run(rows, applied.getClockMs(), trim);
            boolean changes = trim.getConversationsCount() + trim.getTasksCount() > 0;
            return new Plan(
                    changes ? Optional.of(trim.build()) : Optional.empty(),
                    ByteString.copyFrom(progress.next()),
                    progress.finished());
        }
    }

    private static byte[] max(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
    }
}
