package io.peerlink.statemachine.apply.queue;

import io.peerlink.log.v1.ChangeGroup;
import io.peerlink.log.v1.CreateQueue;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.FinalStateRecord;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.QueueRecord;
import io.peerlink.state.v1.QueueRecordOrBuilder;
import io.peerlink.state.v1.Role;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenQueue;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import org.jspecify.annotations.Nullable;

/** Authorizes and executes queue commands, and runs the queues' timers. */
public final class QueueApplier {
    /** The maximum number of rows that one dead-letter command changes, or that one task checks. */
    private static final int ROWS_MAX = 500;
    /** Far above the edge's limits, and low enough that no sum or backoff overflows. */
    private static final long DURATION_MS_MAX = 1L << 40;

    /** In place of the peer of a task that visits only dead letters. */
    private static final String DEAD_ONLY = "dead";

    private final EntryState state;

    public QueueApplier(EntryState state) {
        this.state = state;
    }

    static long clampMs(long durationMs) {
        return Math.clamp(durationMs, 0, DURATION_MS_MAX);
    }

    /** Stores the settings of a queue whose group has just been created. */
    public void create(CreateQueue request) {
        state.queues()
                .create(
                        request.getGroup().getGroup(),
                        QueueRecord.newBuilder()
                                .setMaxAttempts(Math.max(1, request.getMaxAttempts()))
                                .setLeaseMs(Math.max(1, clampMs(request.getLeaseMs())))
                                .setBackoffMs(clampMs(request.getBackoffMs()))
                                .setBlockOnDead(request.getBlockOnDead()
                                        && state.entry().reached(Formats.VERSION_0_4))
                                .setPaused(request.getPaused() && state.entry().supports(Formats.APPLICATIONS))
                                .build());
    }

    /** Fails the queue's waiting jobs and purges its dead letters, over the next ticks. Leased jobs can still be confirmed. */
    public void delete(String name) {
        OpenQueue queue = state.queues().of(name);
        queue.markDeleted();
        new JobLifecycle(state, queue)
                .checkAt(
                        state.clockMs(),
                        new Interval(1, state.messages().of(name).lastSequence()));
    }

    public Outcome apply(QueueCommand command) {
        if ((command.hasUpdate() || command.hasPurgeWaiting()) && !state.entry().supports(Formats.APPLICATIONS)) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        Rejection refusal = isByOperator(command) ? null : Callers.refusal(state, command.getCaller());
        if (refusal == null) {
            refusal = refusal(command);
        }
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        OpenQueue queue = state.queues().of(command.getQueue());
        JobLease lease = new JobLease(state, queue, command.getCaller().getPeer(), command.getLeaseId());
        return switch (command.getKindCase()) {
            case LEASE -> lease.take(command.getLease(), command.getCaller().getIncarnation());
            case EXTEND -> lease.extend();
            case SETTLE -> lease.settle(command.getSettle().getResultsList());
            case CHANGE_DEAD -> changeDead(queue, command.getChangeDead());
            case UPDATE -> update(queue, command.getUpdate());
            case PURGE_WAITING ->
                state.scanBudgetLeft() == 0
                        ? new Outcome.Refused(Rejection.RATE_LIMITED)
                        : new JobCancellation(state, queue)
                                .purgeWaiting(command.getPurgeWaiting().getLast());
            case PURGE_SCHEDULED ->
                state.scanBudgetLeft() == 0
                        ? new Outcome.Refused(Rejection.RATE_LIMITED)
                        : new ScheduledJobs(state, queue.name())
                                .purge(command.getPurgeScheduled().getUpToMs());
            case KIND_NOT_SET -> new Outcome.Refused(Rejection.BAD_REQUEST);
        };
    }

    /** Returns true if the message replies to a job whose lease the sender lost, so that another worker has run or will run it. */
    public boolean isStaleReply(String sender, SendMessage message) {
        String queue = message.getReplyToConversation();
        long sequence = message.getReplyToSequence();
        if (sequence <= 0
                || sequence > Long.MAX_VALUE / 2
                || queue.isEmpty()
                || queue.indexOf(0) >= 0
                || state.queues().find(queue) == null) {
            return false;
        }
        JobRange job = JobRange.find(state.transaction(), queue, sequence, sequence);
        if (job == null || !job.run().getSender().equals(message.getTo())) {
            return false;
        }
        return switch (job.state()) {
            case JOB_RETRY, JOB_DELAYED, JOB_LEASED, JOB_CONFIRMED -> job.wasLostBy(sender);
            default -> false;
        };
    }

    /** Returns true if the message answers a job that its sender leased. Any member counts once the job's attempts are no longer known. */
    public boolean isReplyOfWorker(String sender, SendMessage message) {
        String queue = message.getReplyToConversation();
        long sequence = message.getReplyToSequence();
        if (Conversations.isDirect(queue)
                || state.queues().find(queue) == null
                || sequence > state.messages().of(queue).lastSequence()) {
            return false;
        }
        JobRange job = JobRange.find(state.transaction(), queue, sequence, sequence);
        FinalStateRecord trimmed = job == null ? FinalStates.find(state.transaction(), queue, sequence) : null;
        JobRun run = job != null ? job.run() : trimmed != null ? trimmed.getJob() : null;
        return run == null
                ? state.groups().member(queue, sender) != null
                : run.getHistoryList().stream()
                        .anyMatch(attempt -> attempt.getWorker().equals(sender));
    }

    /** Returns true for an operator's administrative command. The leader has authenticated the operator, who cannot lease jobs. */
    private static boolean isByOperator(QueueCommand command) {
        return isAdministrative(command) && !command.getOperator().isEmpty();
    }

    private static boolean isAdministrative(QueueCommand command) {
        return command.hasChangeDead()
                || command.hasUpdate()
                || command.hasPurgeWaiting()
                || command.hasPurgeScheduled();
    }

    public void setRetention(String queue, long retentionMs) {
        if (state.entry().reached(Formats.VERSION_0_4)) {
            state.groups()
                    .update(
                            queue,
                            ChangeGroup.Update.newBuilder()
                                    .setRetentionMs(retentionMs)
                                    .build(),
                            0);
        }
    }

    private Outcome update(OpenQueue queue, QueueCommand.Update update) {
        if (update.hasRetentionMs()) {
            setRetention(queue.name(), update.getRetentionMs());
        }
        QueueRecordOrBuilder now = queue.record();
        if (update.hasBlockOnDead() && state.entry().reached(Formats.VERSION_0_4)) {
            if (now.getBlockOnDead() && !update.getBlockOnDead()) {
                state.taskQueue()
                        .put(new DueTask(
                                DueTask.Type.JOBS, state.clockMs(), queue.name(), 1, Long.MAX_VALUE, DEAD_ONLY));
            }
            queue.blockOnDead(update.getBlockOnDead());
        }
        queue.configure(
                update.hasMaxAttempts() ? Math.max(1, update.getMaxAttempts()) : now.getMaxAttempts(),
                update.hasLeaseMs() ? Math.max(1, clampMs(update.getLeaseMs())) : now.getLeaseMs(),
                update.hasBackoffMs() ? clampMs(update.getBackoffMs()) : now.getBackoffMs(),
                update.hasPaused() ? update.getPaused() : now.getPaused());
        return new Outcome.Done();
    }

    private @Nullable Rejection refusal(QueueCommand command) {
        String name = command.getQueue();
        String peer = command.getCaller().getPeer();
        OpenQueue queue = state.queues().find(name);
        if (command.hasSettle() && queue != null && queue.lease(peer, command.getLeaseId()) != null) {
            // The sender learns the result even if the worker was removed, or the queue deleted, while the job ran.
            return null;
        }
        NameKind kind = state.nameKindFor(isByOperator(command) ? "" : peer, name);
        if (kind != NameKind.QUEUE) {
            return kind == NameKind.PEER || kind == NameKind.GROUP ? Rejection.NOT_A_QUEUE : Rejection.UNKNOWN_NAME;
        }
        if (isByOperator(command)) {
            return null;
        }
        MemberRecord member = state.groups().member(name, peer);
        if (member == null) {
            return Rejection.NOT_A_MEMBER;
        }
        boolean administers = member.getRole() == Role.ROLE_ADMIN || member.getRole() == Role.ROLE_OWNER;
        return isAdministrative(command) && !administers ? Rejection.ROLE_TOO_LOW : null;
    }

    private Outcome changeDead(OpenQueue queue, QueueCommand.ChangeDead change) {
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        JobLifecycle lifecycle = new JobLifecycle(state, queue);
        long next = Math.max(1, change.getFirst());
        long count = 0;
        for (int rows = 0; queue.record().getDeadJobs() > 0; rows++) {
            JobRange row = JobRange.findDead(state.transaction(), queue.name(), next, Math.max(0, change.getLast()));
            if (row == null) {
                break;
            }
            if (rows == ROWS_MAX) {
                return new Outcome.DeadLettersChanged(count, row.first());
            }
            JobRange dead = queue.isolate(row, next, change.getLast());
            if (change.getPurge()) {
                lifecycle.purgeDead(dead);
            } else {
                lifecycle.retryDead(dead);
            }
            state.chargeScan(1);
            count += dead.run().getCount();
            next = dead.last() + 1;
        }
        return new Outcome.DeadLettersChanged(count, 0);
    }

    /** Requeues the jobs of an erased worker's lease, without counting the attempts. */
    public void revokeLease(String queue, String worker, long id, RowBudget budget) {
        budget.charge(new JobLease(state, state.queues().of(queue), worker, id).giveBack());
    }

    public void timeOutLease(DueTask task, long nowMs, long servingSinceMs, RowBudget budget) {
        budget.charge(new JobLease(state, state.queues().of(task.name()), task.peer(), task.number())
                .timeOut(nowMs, servingSinceMs));
    }

    public void forgetLease(DueTask task) {
        state.transaction().delete(Tables.ENDED_LEASES, KeyCodec.numbered(task.name(), task.peer(), task.number()));
    }

    public void checkJobs(DueTask task, RowBudget budget) {
        OpenQueue queue = state.queues().find(task.name());
        if (queue == null) {
            // An operator freed the name before the tick that follows the deletion.
            return;
        }
        JobLifecycle lifecycle = new JobLifecycle(state, queue);
        long next = Math.max(task.number(), state.messages().floor(task.name()));
        for (int rows = 0; queue.size() > 0; rows++) {
            JobRange row = task.peer().equals(DEAD_ONLY)
                    ? JobRange.findDead(state.transaction(), task.name(), next, task.upTo())
                    : JobRange.find(state.transaction(), task.name(), next, task.upTo());
            if (row == null) {
                return;
            }
            if (rows == ROWS_MAX) {
                state.taskQueue().put(task.rest(row.first(), task.upTo()));
                return;
            }
            budget.charge(lifecycle.applyDue(row) ? 3 : 1);
            next = row.last() + 1;
        }
    }
}
