package io.peerlink.statemachine.apply.retention;

import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenQueue;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Trims history in entries before log format 14. Since then, {@link TrimApplier} does.
 *
 * <p>It deletes a run once it has been final (delivered or ended) for every recipient for the retention time. Any other run is checked again one
 * retention time after it became final or, if it is not final yet, one retention time from now.
 */
public final class HistoryTrimming {
    private final EntryState state;
    private final RecipientPager recipients;
    private final RowBudget budget;
    private final WatermarkPruner pruner;

    public HistoryTrimming(EntryState state, RecipientPager recipients, RowBudget budget) {
        this.state = state;
        this.recipients = recipients;
        this.budget = budget;
        this.pruner = new WatermarkPruner(state, recipients, budget);
    }

    /** @param retainedMs a run that became final at or before this time is deleted */
    public void trim(DueTask due, long retainedMs) {
        if (due.upTo() != 0) {
            pruner.resume(due);
            return;
        }
        byte[] key = KeyCodec.numbered(due.name(), due.number());
        var row = state.transaction().get(Tables.MESSAGES, key);
        if (row == null) {
            throw new IllegalStateException("no messages " + due.name() + "/" + due.number());
        }
        budget.chargeFor(row);
        StoredRun run = new StoredRun(row);
        OpenQueue queue =
                state.entry().reached(Formats.QUEUES_AND_CHAT) ? state.queues().find(due.name()) : null;
        DueTask next = queue == null ? nextCheck(due, run, retainedMs) : trimJobs(queue, due, run, retainedMs);
        if (next != null) {
            state.taskQueue().put(next);
            return;
        }
        state.transaction().delete(Tables.MESSAGES, key);
        pruner.begin(due, due.number() + run.length() - 1, retainedMs);
    }

    /** Deletes the rows of a run's jobs if all have been finished for the retention time, or else returns the follow-up task. */
    private @Nullable DueTask trimJobs(OpenQueue queue, DueTask due, StoredRun run, long retainedMs) {
        long last = due.number() + run.length() - 1;
        List<JobRange> rows = new ArrayList<>();
        long finalAtMs = 0;
        JobRange row = JobRange.find(state.transaction(), queue.name(), due.number(), last);
        while (row != null && finalAtMs <= retainedMs) {
            rows.add(row);
            finalAtMs = switch (row.state()) {
                case JOB_CONFIRMED, JOB_FAILED, JOB_EXPIRED -> row.run().getAtMs();
                default -> Math.max(state.clockMs(), retainedMs + 1);
            };
            row = JobRange.find(state.transaction(), queue.name(), row.last() + 1, last);
        }
        budget.charge(rows.size());
        if (finalAtMs > retainedMs) {
            return new DueTask(DueTask.Type.RETENTION, finalAtMs, due.name(), due.number());
        }
        rows.forEach(queue::delete);
        return null;
    }

    /**
     * Checks for which recipients the run is final, and returns the follow-up task, if one is needed. That task resumes
     * after those recipients, because finality is permanent; its time records when the run became final for them.
     */
    private @Nullable DueTask nextCheck(DueTask due, StoredRun run, long retainedMs) {
        Interval whole = new Interval(due.number(), due.number() + run.length() - 1);
        Participants participants = recipients.of(due);
        Finality finality = new Finality(state.transaction(), due, run);
        String done = due.peer();
        boolean isPending = false;
        for (Participant participant : participants.list()) {
            Interval part = participant.membership().clip(whole.first(), whole.last());
            isPending = !part.isEmpty() && !finality.isFinalFor(participant.peer(), part);
            if (isPending) {
                break;
            }
            done = participant.position();
            if (recipients.isPageFull(finality.rowsRead())) {
                break;
            }
        }
        budget.charge(finality.rowsRead());
        long finalAtMs = Math.max(Math.max(run.sentAtMs(), finality.sinceMs()), due.timeMs());
        if (isPending) {
            // Schedule the next check for a later tick, even if the retention time is zero.
            finalAtMs = Math.max(state.clockMs(), retainedMs + 1);
        }
        return finalAtMs > retainedMs || participants.hasMoreAfter(done)
                ? new DueTask(DueTask.Type.RETENTION, finalAtMs, due.name(), due.number(), 0, done)
                : null;
    }
}
