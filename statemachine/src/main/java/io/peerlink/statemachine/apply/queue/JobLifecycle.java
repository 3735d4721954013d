package io.peerlink.statemachine.apply.queue;

import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.AttemptRecord;
import io.peerlink.state.v1.AttemptResult;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.ReceiptEntry;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.OpenQueue;
import java.util.OptionalLong;

/**
 * The state changes of one queue's jobs, with their receipts and timers. Each method takes a whole row. Apply thread only.
 *
 * <pre>
 * NEW, RETRY -- lease --&gt; LEASED -- confirm --&gt; CONFIRMED
 * LEASED -- release, time out, return --&gt; DELAYED or RETRY;  DELAYED -- tick --&gt; RETRY
 * LEASED -- reject, last attempt fails --&gt; DEAD -- retry --&gt; RETRY;  DEAD -- purge --&gt; FAILED
 * NEW, RETRY, DELAYED -- time to live ends --&gt; EXPIRED;  -- queue is deleted --&gt; FAILED
 * NEW, RETRY, DELAYED -- cancel --&gt; CANCELLED;  LEASED -- cancel, then any result but a confirmation --&gt; CANCELLED
 * BLOCKED -- the order key is free --&gt; TURN -- lease --&gt; LEASED;  both end like NEW
 * </pre>
 */
public final class JobLifecycle {
    private static final int HISTORY_MAX = 10;
    /** Limits the uncounted attempts, so that a job that crashes its workers fails eventually even if they prefetch. */
    private static final int UNCOUNTED_MAX = 10;

    private static final long BACKOFF_MS_MAX = 5 * 60_000;
    private static final int DOUBLINGS_MAX = 20;

    private final EntryState state;
    private final OpenQueue queue;
    private final OrderKeys keys;

    public JobLifecycle(EntryState state, OpenQueue queue) {
        this.state = state;
        this.queue = queue;
        this.keys = new OrderKeys(state, queue);
    }

    public void add(long first, int count, long bytes, String sender, SendMessage request) {
        long ttlMs = OpenConversation.ttlMs(request);
        JobRun.Builder run = JobRun.newBuilder();
        if (!request.getOrderKey().isEmpty() && state.entry().reached(Formats.VERSION_0_4)) {
            run.setState(JobState.JOB_BLOCKED)
                    .setOrderKey(keys.keyOf(request))
                    .setPositionOffset(queue.record().getRejoined());
        }
        JobRange jobs = new JobRange(
                first,
                run.setCount(count)
                        .setBytes(bytes)
                        .setSender(sender)
                        .setNoReceipts(request.getNoReceipts())
                        .setAtMs(state.clockMs())
                        .setSentAtMs(state.clockMs())
                        .setTtlMs(ttlMs)
                        .setExpiresAtMs(state.clockMs() + ttlMs)
                        .build());
        queue.add(jobs);
        if (jobs.isOrdered()) {
            keys.joined(jobs);
        }
        checkAt(jobs.run().getExpiresAtMs(), jobs.interval());
    }

    JobRange lease(JobRange row, String worker, long leaseId, String instance) {
        if (state.entry().reached(Formats.VERSION_0_5)) {
            queue.countWait(row.run().getCount(), state.clockMs() - row.run().getAtMs());
        }
        JobRun.Builder run =
                becomes(row, JobState.JOB_LEASED).setAttempts(row.run().getAttempts() + 1);
        if (run.getHistoryCount() == HISTORY_MAX) {
            run.removeHistory(0);
        }
        return queue.update(
                row,
                run.addHistory(AttemptRecord.newBuilder()
                        .setWorker(worker)
                        .setLeaseId(leaseId)
                        .setInstance(state.entry().reached(Formats.VERSION_0_4) ? instance : "")
                        .setStartedAtMs(state.clockMs())));
    }

    void confirm(JobRange row) {
        end(row, endAttempt(row, AttemptResult.ATTEMPT_CONFIRMED, ""), JobState.JOB_CONFIRMED);
    }

    void cancel(JobRange row) {
        cancel(row, row.run().toBuilder());
    }

    private void cancel(JobRange row, JobRun.Builder run) {
        end(row, run, JobState.JOB_CANCELLED);
        state.replies().answered(queue.name(), row.interval());
    }

    void reject(JobRange row, String reason) {
        fail(row, endAttempt(row, AttemptResult.ATTEMPT_REJECTED, reason), reason);
    }

    /** Releases jobs for another attempt. If no delay is given, the queue's backoff applies. */
    void release(JobRange row, String reason, OptionalLong delayMs) {
        afterFailedAttempt(
                row,
                AttemptResult.ATTEMPT_RELEASED,
                reason,
                delayMs.orElse(backoffMs(row.run().getAttempts())));
    }

    void timeOut(JobRange row) {
        afterFailedAttempt(row, AttemptResult.ATTEMPT_TIMED_OUT, FailureReasons.TIMED_OUT, 0);
    }

    /** Like {@link #timeOut} for jobs that the worker may not have started, so that the attempt does not count. */
    void timeOutUncounted(JobRange row) {
        if (row.run().getUncountedCount() == UNCOUNTED_MAX) {
            timeOut(row);
            return;
        }
        AttemptRecord.Builder attempt =
                row.lastAttempt().toBuilder().setEndedAtMs(state.clockMs()).setResult(AttemptResult.ATTEMPT_TIMED_OUT);
        makeAvailable(row, withoutAttempt(row).addUncounted(attempt), 0);
    }

    /** Requeues jobs that the worker did not start, without counting the attempt. */
    void giveBack(JobRange row) {
        makeAvailable(row, withoutAttempt(row), 0);
    }

    private static JobRun.Builder withoutAttempt(JobRange row) {
        return row.run().toBuilder()
                .setAttempts(row.run().getAttempts() - 1)
                .removeHistory(row.run().getHistoryCount() - 1);
    }

    void retryDead(JobRange row) {
        long expiresAtMs = state.clockMs() + row.run().getTtlMs();
        JobRun.Builder run = becomes(row, JobState.JOB_RETRY);
        if (state.entry().supports(Formats.APPLICATIONS) && run.getHistoryCount() > 0) {
            run.setEarlierAttempts(run.getEarlierAttempts() + run.getAttempts())
                    .getHistoryBuilder(run.getHistoryCount() - 1)
                    .setRetriedAtMs(state.clockMs());
        }
        run.clearAttempts().clearUncounted().clearReason().setExpiresAtMs(expiresAtMs);
        if (row.isOrdered() && !keys.isHolder(row)) {
            keys.rejoin(row, run);
        } else {
            queue.update(row, run);
        }
        checkAt(expiresAtMs, row.interval());
    }

    /** Purges dead letters, preserving their failure time. The sender already has its receipt. */
    void purgeDead(JobRange row) {
        queue.update(row, row.run().toBuilder().setState(JobState.JOB_FAILED).clearOrderKey());
        keys.release(row);
    }

    /** Applies any transition that is due because of elapsed time or a change of the queue. Returns true if there was one. */
    boolean applyDue(JobRange row) {
        JobState now = row.state();

        if (now == JobState.JOB_DEAD && queue.record().getDeleted()) {
            purgeDead(row);
        } else if (now == JobState.JOB_DEAD && !queue.record().getBlockOnDead() && keys.isHolder(row)) {
            keys.release(row);
        } else if (row.isWaiting()
                && (mustEnd(row) || (now == JobState.JOB_DELAYED && row.run().getAtMs() <= state.clockMs()))) {
            makeAvailable(row, row.run().toBuilder(), 0);
        } else {
            return false;
        }
        return true;
    }

    /** Schedules {@link #applyDue} for these jobs. The task is never cancelled, and may find nothing to do. */
    void checkAt(long timeMs, Interval jobs) {
        state.taskQueue().put(new DueTask(DueTask.Type.JOBS, timeMs, queue.name(), jobs.first(), jobs.last(), ""));
    }

    private boolean mustEnd(JobRange row) {
        return queue.record().getDeleted() || row.run().getExpiresAtMs() <= state.clockMs();
    }

    private void afterFailedAttempt(JobRange row, AttemptResult result, String reason, long delayMs) {
        JobRun.Builder run = endAttempt(row, result, reason);
        if (run.getAttempts() >= queue.record().getMaxAttempts()) {
            fail(row, run, reason);
        } else {
            makeAvailable(row, run, delayMs);
        }
    }

    /** Requeues the jobs, or ends them if they were cancelled, their queue was deleted or their time to live has passed. */
    private void makeAvailable(JobRange row, JobRun.Builder run, long delayMs) {
        if (run.getCancelRequested()) {
            cancel(row, run);
        } else if (queue.record().getDeleted()) {
            fail(row, run, FailureReasons.QUEUE_DELETED);
        } else if (mustEnd(row)) {
            end(row, run, JobState.JOB_EXPIRED);
            state.replies().answered(queue.name(), row.interval());
        } else if (delayMs > 0) {
            queue.update(row, run.setState(JobState.JOB_DELAYED).setAtMs(state.clockMs() + delayMs));
            checkAt(run.getAtMs(), row.interval());
        } else {
            queue.update(row, run.setState(JobState.JOB_RETRY).setAtMs(state.clockMs()));
        }
    }

    private long backoffMs(int attempts) {
        long first = queue.record().getBackoffMs();
        return Math.min(first << Math.min(attempts - 1, DOUBLINGS_MAX), Math.max(first, BACKOFF_MS_MAX));
    }

    private JobRun.Builder becomes(JobRange row, JobState next) {
        return row.run().toBuilder().setState(next).setAtMs(state.clockMs());
    }

    private JobRun.Builder endAttempt(JobRange row, AttemptResult result, String reason) {
        if (state.entry().reached(Formats.VERSION_0_5)) {
            queue.countRun(
                    row.run().getCount(), state.clockMs() - row.lastAttempt().getStartedAtMs());
        }
        return row.run().toBuilder()
                .setHistory(
                        row.run().getHistoryCount() - 1,
                        row.lastAttempt().toBuilder()
                                .setEndedAtMs(state.clockMs())
                                .setResult(result)
                                .setReason(reason));
    }

    private void fail(JobRange row, JobRun.Builder run, String reason) {
        if (run.getCancelRequested()) {
            cancel(row, run);
            return;
        }
        end(row, run.setReason(reason), queue.record().getDeleted() ? JobState.JOB_FAILED : JobState.JOB_DEAD);
        state.replies().answered(queue.name(), row.interval());
    }

    private void end(JobRange row, JobRun.Builder run, JobState last) {
        if (last != JobState.JOB_DEAD) {
            run.clearOrderKey();
        }
        JobRange ended =
                queue.update(row, run.clearCancelRequested().setState(last).setAtMs(state.clockMs()));
        if (last != JobState.JOB_DEAD || !queue.record().getBlockOnDead()) {
            keys.release(row);
        }
        if (run.getNoReceipts()) {
            return;
        }
        ReceiptKind kind = switch (last) {
            case JOB_CONFIRMED -> ReceiptKind.DELIVERED;
            case JOB_EXPIRED -> ReceiptKind.EXPIRED;
            case JOB_CANCELLED -> ReceiptKind.CANCELLED;
            default -> ReceiptKind.FAILED;
        };
        ReceiptEntry.Builder receipt =
                Receipts.of(state, kind, ended.recipient(queue.name()), queue.name(), row.interval()).toBuilder()
                        .setJob(true);
        if (kind == ReceiptKind.FAILED) {
            receipt.getFailureBuilder().setReason(run.getReason()).setAttempts(run.getAttempts());
            FailureReasons.receiptAdded(state, run.getSender(), receipt.getPeer(), run.getReason());
        }
        state.inboxes().of(run.getSender()).appendReceipt(receipt.build());
    }
}
