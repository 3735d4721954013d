package io.peerlink.statemachine.apply.queue;

import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.apply.shared.ScheduleEndings;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Schedules;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.Objects;

/** Ends the pending schedules for one queue, a bounded number at a time. Apply thread only. */
public final class ScheduledJobs {
    private static final int ROWS_MAX = 1_500;

    private final EntryState state;
    private final String queue;

    public ScheduledJobs(EntryState state, String queue) {
        this.state = state;
        this.queue = queue;
    }

    /** Cancels the schedules that were accepted up to a time, or up to now if it is 0. */
    Outcome purge(long upToMs) {
        return end(upToMs <= 0 ? state.clockMs() : Math.min(upToMs, state.clockMs()), Rejection.SCHEDULE_CANCELLED);
    }

    /** Fails schedules for a deleted queue. Returns true once none is left. */
    public boolean failSome() {
        return end(state.clockMs(), Rejection.UNKNOWN_NAME).continueUpTo() == 0;
    }

    private Outcome.JobsPurged end(long upToMs, Rejection reason) {
        RowBudget budget = new RowBudget(ROWS_MAX);
        long[] count = {0};
        state.transaction()
                .scan(Tables.SCHEDULED_JOBS, KeyCodec.prefix(queue), KeyCodec.numbered(queue, upToMs + 1), row -> {
                    if (!budget.take()) {
                        return false;
                    }
                    String sender = Schedules.senderOfJob(row.key());
                    ScheduleRecord schedule =
                            Objects.requireNonNull(Schedules.find(state.transaction(), sender, row.lastNumber()));
                    ScheduleEndings.unsent(state, sender, row.lastNumber(), schedule, reason);
                    budget.chargeFor(schedule);
                    budget.charge(3);
                    count[0]++;
                    return true;
                });
        state.chargeScan(ROWS_MAX - budget.above(0));
        return new Outcome.JobsPurged(count[0], budget.isOverdrawn() ? upToMs : 0);
    }
}
