package io.peerlink.statemachine.apply;

import static io.peerlink.statemachine.Formats.APPLICATIONS;
import static io.peerlink.statemachine.Formats.QUEUES_AND_CHAT;
import static io.peerlink.statemachine.Formats.SESSION_DELIVERY;
import static io.peerlink.statemachine.Formats.TOKENS_AND_HEADERS;
import static io.peerlink.statemachine.Formats.VERSION_0_4;
import static io.peerlink.statemachine.Formats.VERSION_0_5;
import static io.peerlink.statemachine.Formats.VERSION_0_6;
import static io.peerlink.statemachine.Formats.VERSION_0_7;
import static io.peerlink.statemachine.Formats.VERSION_0_8;
import static io.peerlink.statemachine.Formats.VERSION_0_9;
import static io.peerlink.statemachine.state.DueTask.Type.CHANGE_CLEANUP;
import static io.peerlink.statemachine.state.DueTask.Type.CHANNEL_DELETION;
import static io.peerlink.statemachine.state.DueTask.Type.CONFIRMED_INBOX;
import static io.peerlink.statemachine.state.DueTask.Type.ENDED_LEASE;
import static io.peerlink.statemachine.state.DueTask.Type.ENDED_SCHEDULE;
import static io.peerlink.statemachine.state.DueTask.Type.ERASURE;
import static io.peerlink.statemachine.state.DueTask.Type.EXPIRY;
import static io.peerlink.statemachine.state.DueTask.Type.FINAL_STATES;
import static io.peerlink.statemachine.state.DueTask.Type.FOLLOW_CLEANUP;
import static io.peerlink.statemachine.state.DueTask.Type.HISTORY_DELETION;
import static io.peerlink.statemachine.state.DueTask.Type.IDEMPOTENCY_KEY;
import static io.peerlink.statemachine.state.DueTask.Type.INCARNATION;
import static io.peerlink.statemachine.state.DueTask.Type.INDEXING;
import static io.peerlink.statemachine.state.DueTask.Type.JOBS;
import static io.peerlink.statemachine.state.DueTask.Type.LEASE;
import static io.peerlink.statemachine.state.DueTask.Type.LEAVING;
import static io.peerlink.statemachine.state.DueTask.Type.LISTING;
import static io.peerlink.statemachine.state.DueTask.Type.PURGE;
import static io.peerlink.statemachine.state.DueTask.Type.READING;
import static io.peerlink.statemachine.state.DueTask.Type.RECEIPTS;
import static io.peerlink.statemachine.state.DueTask.Type.REPLY;
import static io.peerlink.statemachine.state.DueTask.Type.RETENTION;
import static io.peerlink.statemachine.state.DueTask.Type.REVOCATION;
import static io.peerlink.statemachine.state.DueTask.Type.SCHEDULE;
import static io.peerlink.statemachine.state.DueTask.Type.SIGN_IN_LINKS;
import static io.peerlink.statemachine.state.DueTask.Type.SIZE_INDEXING;
import static io.peerlink.statemachine.state.DueTask.Type.TEXT_MIGRATION;
import static io.peerlink.statemachine.state.DueTask.Type.THREAD_CLEANUP;
import static io.peerlink.statemachine.state.DueTask.Type.THREAD_READING;
import static io.peerlink.statemachine.state.DueTask.Type.THREAD_REPLIED;
import static io.peerlink.statemachine.state.DueTask.Type.URGENT_PURGE;

import io.peerlink.log.v1.Tick;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.apply.group.LeaveGroupApplier;
import io.peerlink.statemachine.apply.message.ConfirmedInboxRows;
import io.peerlink.statemachine.apply.message.ConversationListMigration;
import io.peerlink.statemachine.apply.message.MarkReadApplier;
import io.peerlink.statemachine.apply.message.ScheduleApplier;
import io.peerlink.statemachine.apply.message.ScheduleRevocation;
import io.peerlink.statemachine.apply.message.ThreadApplier;
import io.peerlink.statemachine.apply.queue.QueueApplier;
import io.peerlink.statemachine.apply.retention.ChangeCleanup;
import io.peerlink.statemachine.apply.retention.HistoryTrimming;
import io.peerlink.statemachine.apply.retention.MessageExpiry;
import io.peerlink.statemachine.apply.retention.ReceiptExpiry;
import io.peerlink.statemachine.apply.retention.RecipientPager;
import io.peerlink.statemachine.apply.retention.ThreadCleanup;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.apply.withdraw.ErasureApplier;
import io.peerlink.statemachine.apply.withdraw.HistoryDeletion;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.state.LargestGroups;
import io.peerlink.statemachine.state.Purges;
import io.peerlink.statemachine.state.RestoreHold;
import io.peerlink.statemachine.state.SessionLedger;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs the tasks that are due, up to the tick's row budget. The next tick runs the rest. */
final class TickApplier {
    /** About 30 messages. A release costs far more time per row than a deletion, so a larger tick gets no more. */
    private static final long RELEASE_ROWS_MAX = 200;

    private static final int DISSOLVED_PER_STEP = 25;
    private static final int ROWS_PER_MEMBERSHIP = 8;

    private final EntryState state;
    private final EntryState.Entry entry;
    private final LeaveGroupApplier leaves;
    private final MarkReadApplier reading;
    private final ScheduleApplier schedules;

    /**
     * One kind of task. The order of the steps decides the state, so a released log format fixes it.
     *
     * @param dueUpToMs the step runs the tasks up to this time
     * @param mayRun takes a row from the budget, or ends the step
     */
    private record Step(
            DueTask.Type type, boolean enabled, long dueUpToMs, Predicate<DueTask> mayRun, Consumer<DueTask> work) {}

    TickApplier(EntryState state, ScheduleApplier schedules) {
        this.state = state;
        this.entry = state.entry();
        this.leaves = new LeaveGroupApplier(state);
        this.reading = new MarkReadApplier(state);
        this.schedules = schedules;
    }

    Outcome apply(Tick tick) {
        state.messages().seal();
        return new Pass(tick).runSteps();
    }

    /** The steps of one tick, which share its budget. */
    private final class Pass {
        private final Tick tick;
        private final long nowMs = state.clockMs();
        private final long rowsMax;
        private final RowBudget budget;
        private final RecipientPager recipients;

        private Pass(Tick tick) {
            this.tick = tick;
            this.rowsMax = Math.max(1, Integer.toUnsignedLong(tick.getRowsMax()));
            this.budget = new RowBudget(rowsMax);
            this.recipients = new RecipientPager(state, budget);
        }

        private Outcome runSteps() {
            queueSteps().forEach(this::run);
            run(releaseStep());
            messageSteps().forEach(this::run);
            retentionSteps().forEach(this::run);
            backgroundSteps().forEach(this::run);
            return new Outcome.Ticked(budget.isOverdrawn());
        }

        /** Queue tasks run first because workers wait for them, but they may use only part of the budget. */
        private List<Step> queueSteps() {
            QueueApplier queues = new QueueApplier(state);
            boolean enabled = entry.reached(QUEUES_AND_CHAT);
            boolean knowsOutages = entry.supports(APPLICATIONS) && tick.getProposedAtMs() > 0;
            long proposedMs = knowsOutages ? Math.min(tick.getProposedAtMs(), nowMs) : nowMs;
            long servingSinceMs = knowsOutages ? Math.min(tick.getServingSinceMs(), proposedMs) : 0;
            return List.of(
                    new Step(
                            LEASE,
                            enabled,
                            proposedMs,
                            leaving(rowsMax / 2),
                            due -> queues.timeOutLease(due, proposedMs, servingSinceMs, budget)),
                    new Step(JOBS, enabled, nowMs, leaving(rowsMax * 3 / 8), due -> queues.checkJobs(due, budget)));
        }

        /** Its share depends on the rows that the queue tasks have left. */
        private Step releaseStep() {
            long reserve = Math.max(rowsMax * 5 / 16, budget.above(0) - RELEASE_ROWS_MAX);
            return new Step(
                    SCHEDULE,
                    entry.supports(APPLICATIONS),
                    nowMs,
                    due -> !RestoreHold.isOn(state.transaction())
                            && schedules.mayRelease()
                            && budget.takeAbove(reserve),
                    due -> schedules.release(due, budget));
        }

        /** Read receipts run before trimming, because they need the stored messages to find the senders. */
        private List<Step> messageSteps() {
            // Reserve a quarter of the budget, so that heavy expiry or read traffic cannot starve the deletions.
            long reserve = rowsMax / 4;
            return List.of(
                    new Step(READING, true, nowMs, leaving(reserve), due -> reading.resume(due, budget, reserve)),
                    new Step(
                            EXPIRY,
                            true,
                            nowMs,
                            leaving(reserve),
                            new MessageExpiry(state, recipients, budget)::expire));
        }

        private List<Step> retentionSteps() {
            long historyMs = nowMs - Math.max(0, tick.getHistoryRetentionMs());
            long inboxMs = Math.max(historyMs, nowMs - ConfirmedInboxRows.RETENTION_MS_MAX);
            long keysMs = nowMs - IdempotencyKeys.RETENTION_MS;
            long receiptsMs = nowMs - tick.getReceiptRetentionMs();
            long sessionsMs = nowMs - Math.max(0, tick.getIncarnationRetentionMs());
            boolean tokens = entry.supports(TOKENS_AND_HEADERS);
            boolean chat = entry.reached(QUEUES_AND_CHAT);
            Predicate<DueTask> any = due -> budget.take();
            HistoryTrimming trimming = new HistoryTrimming(state, recipients, budget);
            ReceiptExpiry receipts = new ReceiptExpiry(state, budget, receiptsMs);
            ConversationListMigration lists = new ConversationListMigration(state);
            return List.of(
                    new Step(
                            RETENTION,
                            !entry.reached(APPLICATIONS),
                            historyMs,
                            any,
                            due -> trimming.trim(due, historyMs)),
                    new Step(
                            CONFIRMED_INBOX,
                            entry.supports(SESSION_DELIVERY),
                            inboxMs,
                            any,
                            due -> ConfirmedInboxRows.delete(state.transaction(), due, budget)),
                    new Step(
                            IDEMPOTENCY_KEY,
                            tokens,
                            keysMs,
                            any,
                            due -> IdempotencyKeys.expire(state.transaction(), due)),
                    new Step(RECEIPTS, tokens && tick.getReceiptRetentionMs() > 0, receiptsMs, any, receipts::expire),
                    new Step(REPLY, chat, historyMs, any, state.replies()::expire),
                    new Step(ENDED_LEASE, entry.reached(VERSION_0_6), nowMs, any, new QueueApplier(state)::forgetLease),
                    new Step(LISTING, chat, nowMs, any, due -> budget.charge(lists.listAfter(due.name()))),
                    new Step(INCARNATION, true, sessionsMs, any, due -> forgetIfUnused(due, sessionsMs)),
                    new Step(
                            ENDED_SCHEDULE,
                            entry.supports(APPLICATIONS),
                            historyMs,
                            any,
                            due -> state.schedules().delete(due.name(), due.number())));
        }

        /** Leave tasks run last, so that a peer that leaves repeatedly cannot starve the other tasks. */
        private List<Step> backgroundSteps() {
            long purgeMs = nowMs - Math.max(0, tick.getPurgeDelayMs());
            long finalStatesMs = nowMs - FinalStates.RETENTION_MS;
            boolean erases = entry.supports(APPLICATIONS);
            boolean from04 = entry.reached(VERSION_0_4);
            boolean from05 = entry.reached(VERSION_0_5);
            boolean from08 = entry.reached(VERSION_0_8);
            Predicate<DueTask> any = due -> budget.take();
            boolean from09 = entry.reached(VERSION_0_9);
            Predicate<DueTask> most = leaving(rowsMax / 8);
            Consumer<DueTask> purge = due -> Purges.request(state, due.number());
            ErasureApplier erasures = new ErasureApplier(state);
            return List.of(
                    new Step(URGENT_PURGE, erases, nowMs, due -> Purges.mayStart(state, true) && budget.take(), purge),
                    new Step(PURGE, erases, purgeMs, due -> Purges.mayStart(state, false) && budget.take(), purge),
                    new Step(ERASURE, erases, nowMs, most, due -> erasures.resume(due, budget)),
                    new Step(
                            HISTORY_DELETION,
                            entry.reached(VERSION_0_6),
                            nowMs,
                            most,
                            due -> new HistoryDeletion(state, budget).resume(due)),
                    new Step(
                            CHANNEL_DELETION,
                            entry.reached(VERSION_0_7),
                            nowMs,
                            most,
                            due -> budget.charge(
                                    (long) ROWS_PER_MEMBERSHIP * state.groups().dissolve(due, DISSOLVED_PER_STEP))),
                    new Step(CHANGE_CLEANUP, from04, nowMs, most, due -> new ChangeCleanup(state, budget).resume(due)),
                    new Step(INDEXING, from04, nowMs, any, due -> new IndexMigration(state).resume(due, budget)),
                    new Step(REVOCATION, from04, nowMs, most, due -> new ScheduleRevocation(state).resume(due, budget)),
                    new Step(
                            FINAL_STATES,
                            from05,
                            finalStatesMs,
                            most,
                            due -> budget.charge(FinalStates.expire(state, due))),
                    new Step(TEXT_MIGRATION, from05, nowMs, most, due -> new TextMigration(state).resume(due, budget)),
                    new Step(THREAD_READING, from08, nowMs, most, due -> new ThreadApplier(state).resume(due, budget)),
                    new Step(
                            THREAD_REPLIED,
                            from09,
                            nowMs,
                            most,
                            due -> new ThreadApplier(state).resumeReplied(due, budget)),
                    new Step(
                            SIZE_INDEXING,
                            from09,
                            nowMs,
                            most,
                            due -> budget.charge(LargestGroups.indexAfter(state, due.peer()))),
                    new Step(FOLLOW_CLEANUP, from08, nowMs, most, new ThreadCleanup(state, budget)::endFollows),
                    new Step(THREAD_CLEANUP, from08, nowMs, most, new ThreadCleanup(state, budget)::deleteThreads),
                    new Step(
                            SIGN_IN_LINKS,
                            from08,
                            nowMs,
                            most,
                            due -> budget.charge(state.signInLinks().expire(due))),
                    new Step(
                            LEAVING,
                            true,
                            nowMs,
                            due -> leaves.isCached(due) || budget.take(),
                            due -> leaves.resume(due, budget)));
        }

        /** Returns a condition that leaves this many rows to the later steps. */
        private Predicate<DueTask> leaving(long reserve) {
            return due -> budget.takeAbove(reserve);
        }

        private void forgetIfUnused(DueTask incarnation, long cutoffMs) {
            SessionLedger ledger = state.sessions().find(incarnation.name(), incarnation.number());
            if (ledger != null && ledger.usedAtMs() > cutoffMs) {
                ledger.moveTask(state.taskQueue());
            } else {
                budget.charge(state.sessions().forget(incarnation.name(), incarnation.number()));
            }
        }

        private void run(Step step) {
            DueTask due = step.enabled() ? state.taskQueue().next(step.type(), step.dueUpToMs()) : null;
            while (due != null && step.mayRun().test(due)) {
                state.taskQueue().delete(due);
                step.work().accept(due);
                due = state.taskQueue().next(step.type(), step.dueUpToMs());
            }
        }
    }
}
