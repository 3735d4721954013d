package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.Tick;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.apply.group.LeaveGroupApplier;
import io.peerlink.statemachine.apply.message.ConfirmedInboxRows;
import io.peerlink.statemachine.apply.message.ConversationListMigration;
import io.peerlink.statemachine.apply.message.MarkReadApplier;
import io.peerlink.statemachine.apply.message.ScheduleApplier;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.queue.QueueApplier;
import io.peerlink.statemachine.apply.retention.ChangeCleanup;
import io.peerlink.statemachine.apply.retention.HistoryTrimming;
import io.peerlink.statemachine.apply.retention.MessageExpiry;
import io.peerlink.statemachine.apply.retention.ReceiptExpiry;
import io.peerlink.statemachine.apply.retention.RecipientPager;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.apply.withdraw.ErasureApplier;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.state.Hold;
import io.peerlink.statemachine.state.Purges;
import io.peerlink.statemachine.state.ScheduledTask;
import io.peerlink.statemachine.state.SessionLedger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs the tasks that are due, up to the tick's row budget. The next tick runs the rest. */
final class TickApplier {
    /** About 30 messages. A release costs far more time per row than a deletion, so a larger tick gets no more. */
    private static final long RELEASE_ROWS_MAX = 200;

    private final EntryState state;
    private final LeaveGroupApplier leaving;
    private final MarkReadApplier reading;
    private final ScheduleApplier schedules;

    TickApplier(EntryState state, ScheduleApplier schedules) {
        this.schedules = schedules;
        this.state = state;
        this.leaving = new LeaveGroupApplier(state);
        this.reading = new MarkReadApplier(state);
    }

    Outcome apply(Tick command) {
        state.messages().seal();
        long rowsMax = Math.max(1, Integer.toUnsignedLong(command.getRowsMax()));
        RowBudget budget = new RowBudget(rowsMax);
        // Reserve a quarter of the budget, so that heavy expiry or read traffic cannot starve the deletions.
        long reserve = rowsMax / 4;
        RecipientPager recipients = new RecipientPager(state, budget);
        MessageExpiry expiry = new MessageExpiry(state, recipients, budget);
        if (state.entry().reached(Formats.QUEUES_AND_CHAT)) {
            // Queue tasks run first because workers wait for them, but they may use only part of the budget.
            QueueApplier queues = new QueueApplier(state);
            boolean knowsOutages = state.entry().supports(Formats.APPLICATIONS) && command.getProposedAtMs() > 0;
            long nowMs = knowsOutages ? Math.min(command.getProposedAtMs(), state.clockMs()) : state.clockMs();
            long servingSinceMs = knowsOutages ? Math.min(command.getServingSinceMs(), nowMs) : 0;
            work(
                    ScheduledTask.Type.LEASE,
                    nowMs,
                    due -> budget.takeAbove(rowsMax / 2),
                    due -> queues.timeOutLease(due, nowMs, servingSinceMs, budget));
            work(
                    ScheduledTask.Type.JOBS,
                    state.clockMs(),
                    due -> budget.takeAbove(rowsMax * 3 / 8),
                    due -> queues.checkJobs(due, budget));
        }
        if (state.entry().supports(Formats.APPLICATIONS)) {
            long left = Math.max(rowsMax * 5 / 16, budget.above(0) - RELEASE_ROWS_MAX);
            work(
                    ScheduledTask.Type.SCHEDULE,
                    state.clockMs(),
                    due -> !Hold.isOn(state.transaction()) && schedules.mayRelease() && budget.takeAbove(left),
                    due -> schedules.release(due, budget));
        }
        // Read receipts run before trimming, because they need the stored messages to find the senders.
        work(
                ScheduledTask.Type.READING,
                state.clockMs(),
                due -> budget.takeAbove(reserve),
                due -> reading.resume(due, budget, reserve));
        work(ScheduledTask.Type.EXPIRY, state.clockMs(), due -> budget.takeAbove(reserve), expiry::expire);
        long retainedMs = state.clockMs() - Math.max(0, command.getHistoryRetentionMs());
        if (!state.entry().reached(Formats.APPLICATIONS)) {
            HistoryTrimming trimming = new HistoryTrimming(state, recipients, budget);
            work(ScheduledTask.Type.RETENTION, retainedMs, due -> budget.take(), due -> trimming.trim(due, retainedMs));
        }
        if (state.entry().supports(Formats.SESSION_DELIVERY)) {
            work(
                    ScheduledTask.Type.CONFIRMED_INBOX,
                    Math.max(retainedMs, state.clockMs() - ConfirmedInboxRows.RETENTION_MS_MAX),
                    due -> budget.take(),
                    due -> ConfirmedInboxRows.delete(state.transaction(), due, budget));
        }
        if (state.entry().supports(Formats.TOKENS_AND_HEADERS)) {
            work(
                    ScheduledTask.Type.IDEMPOTENCY_KEY,
                    state.clockMs() - IdempotencyKeys.RETENTION_MS,
                    due -> budget.take(),
                    due -> IdempotencyKeys.expire(state.transaction(), due));
            if (command.getReceiptRetentionMs() > 0) {
                long cutoffMs = state.clockMs() - command.getReceiptRetentionMs();
                work(
                        ScheduledTask.Type.RECEIPTS,
                        cutoffMs,
                        due -> budget.take(),
                        new ReceiptExpiry(state, budget, cutoffMs)::expire);
            }
        }
        if (state.entry().reached(Formats.QUEUES_AND_CHAT)) {
            work(ScheduledTask.Type.REPLY, retainedMs, due -> budget.take(), state.replies()::expire);
            ConversationListMigration migration = new ConversationListMigration(state);
            work(
                    ScheduledTask.Type.LISTING,
                    state.clockMs(),
                    due -> budget.take(),
                    due -> budget.charge(migration.listAfter(due.name())));
        }
        long rememberedMs = state.clockMs() - Math.max(0, command.getIncarnationRetentionMs());
        work(
                ScheduledTask.Type.INCARNATION,
                rememberedMs,
                due -> budget.take(),
                due -> forgetIfUnused(due, rememberedMs, budget));
        if (state.entry().supports(Formats.APPLICATIONS)) {
            work(
                    ScheduledTask.Type.ENDED_SCHEDULE,
                    retainedMs,
                    due -> budget.take(),
                    due -> state.schedules().delete(due.name(), due.number()));
            erase(command, budget, rowsMax / 8);
        }
        if (state.entry().reached(Formats.VERSION_0_4)) {
            work(
                    ScheduledTask.Type.CHANGE_CLEANUP,
                    state.clockMs(),
                    due -> budget.takeAbove(rowsMax / 8),
                    due -> new ChangeCleanup(state, budget).resume(due));
            work(
                    ScheduledTask.Type.INDEXING,
                    state.clockMs(),
                    due -> budget.take(),
                    due -> new IndexMigration(state).resume(due, budget));
            work(
                    ScheduledTask.Type.REVOCATION,
                    state.clockMs(),
                    due -> budget.takeAbove(rowsMax / 8),
                    due -> new ScheduleRevocation(state).resume(due, budget));
        }
        if (state.entry().reached(Formats.VERSION_0_5)) {
            work(
                    ScheduledTask.Type.FINAL_STATES,
                    state.clockMs() - FinalStates.RETENTION_MS,
                    due -> budget.takeAbove(rowsMax / 8),
                    due -> budget.charge(FinalStates.expire(state, due)));
            work(
                    ScheduledTask.Type.TEXT_MIGRATION,
                    state.clockMs(),
                    due -> budget.takeAbove(rowsMax / 8),
                    due -> new TextMigration(state).resume(due, budget));
        }
        // Leave tasks run last, so that a peer that leaves repeatedly cannot starve the other tasks.
        work(
                ScheduledTask.Type.LEAVING,
                state.clockMs(),
                due -> leaving.isCached(due) || budget.take(),
                due -> leaving.resume(due, budget));
        return new Outcome.Ticked(budget.isOverdrawn());
    }

    private void erase(Tick command, RowBudget budget, long reserve) {
        Consumer<ScheduledTask> purge = due -> Purges.request(state, due.number());
        work(
                ScheduledTask.Type.URGENT_PURGE,
                state.clockMs(),
                due -> Purges.mayStart(state, true) && budget.take(),
                purge);
        work(
                ScheduledTask.Type.PURGE,
                state.clockMs() - Math.max(0, command.getPurgeDelayMs()),
                due -> Purges.mayStart(state, false) && budget.take(),
                purge);
        ErasureApplier erasures = new ErasureApplier(state);
        work(
                ScheduledTask.Type.ERASURE,
                state.clockMs(),
                due -> budget.takeAbove(reserve),
                due -> erasures.resume(due, budget));
    }

    private void forgetIfUnused(ScheduledTask incarnation, long cutoffMs, RowBudget budget) {
        SessionLedger ledger = state.sessions().find(incarnation.name(), incarnation.number());
        if (ledger != null && ledger.usedAtMs() > cutoffMs) {
            ledger.moveTask(state.taskQueue());
        } else {
            budget.charge(state.sessions().forget(incarnation.name(), incarnation.number()));
        }
    }

    private void work(
            ScheduledTask.Type type, long upToMs, Predicate<ScheduledTask> mayRun, Consumer<ScheduledTask> work) {
        ScheduledTask due = state.taskQueue().next(type, upToMs);
        while (due != null && mayRun.test(due)) {
            state.taskQueue().delete(due);
            work.accept(due);
            due = state.taskQueue().next(type, upToMs);
        }
    }
}
