package io.peerlink.statemachine.trim;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Trim;
import io.peerlink.state.v1.DueRecord;
import io.peerlink.state.v1.DueRun;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Adds the DUE rows whose tasks have nothing left to do to one plan. */
final class TaskScan {
    private final Rows rows;
    private final PlanBudget budget;
    private final Trim.Builder trim;
    private Optional<byte[]> resumeAt = Optional.empty();

    TaskScan(Rows rows, PlanBudget budget, Trim.Builder trim) {
        this.rows = rows;
        this.budget = budget;
        this.trim = trim;
    }

    /** Returns the key at which the next plan must start, or empty if the scan reached {@code end}. */
    Optional<byte[]> scan(byte[] from, byte[] end, Predicate<DueRecord> isObsolete) {
        rows.scan(Tables.DUE, from, end, row -> {
            if (budget.isExhausted()) {
                resumeAt = Optional.of(row.key());
                return false;
            }
            budget.chargeRow(row.value().getSerializedSize());
            if (isObsolete.test(row.value())) {
                trim.addTasks(ByteString.copyFrom(row.key()));
                budget.chargeKeys(1);
            }
            return true;
        });
        return resumeAt;
    }

    /** Returns true if none of the runs that an expiry row names has a pending message. */
    boolean hasNothingToExpire(DueRecord tasks) {
        return tasks.getRunsCount() > 0 && tasks.getRunsList().stream().allMatch(this::isTrimmedOrFinal);
    }

    private boolean isTrimmedOrFinal(DueRun task) {
        MessageRun row = rows.get(Tables.MESSAGES, KeyCodec.numbered(task.getConversation(), task.getFirstSequence()));
        budget.chargeRow(row == null ? 0 : row.getSerializedSize());
        if (row == null) {
            return true;
        }
        CheckedRun run = new CheckedRun(task.getFirstSequence(), new StoredRun(row));
        new FinalityCheck(rows, task.getConversation(), budget).check(List.of(run));
        return !run.isPending();
    }
}
