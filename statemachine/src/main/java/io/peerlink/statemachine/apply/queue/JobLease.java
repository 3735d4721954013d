package io.peerlink.statemachine.apply.queue;

import io.peerlink.log.v1.QueueCommand;
import io.peerlink.state.v1.AttemptResult;
import io.peerlink.state.v1.LastLeaseRecord;
import io.peerlink.state.v1.LeaseRecord;
import io.peerlink.state.v1.SequenceRange;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenQueue;
import io.peerlink.statemachine.state.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** One worker's lease in one queue. Acquires jobs, settles them and handles the lease's timeout. Apply thread only. */
final class JobLease {
    private static final int JOBS_MAX = 1_000;
    private static final long BYTES_MAX = 1024 * 1024;
    /** A lease may always read this many rows, even if the entry's scan budget is exhausted. */
    private static final int ROWS_GUARANTEED = 10;

    /** After an outage, clients need up to 6 seconds to find the leader again, however short their leases are. */
    private static final long GRACE_MS_MIN = 10_000;

    private static final long GRACE_MS_MAX = 60_000;

    /** Limits the grace periods per lease, so that the leases of dead workers end even if the cluster stalls repeatedly. */
    private static final int GRACES_MAX = 3;

    /** For this long after a lease has ended, a delayed duplicate of its request takes no jobs. Nobody would run them. */
    private static final long REMEMBERED_MS = Duration.ofMinutes(5).toMillis();

    private final EntryState state;
    private final OpenQueue queue;
    private final JobLifecycle lifecycle;
    private final String worker;
    private final long id;

    JobLease(EntryState state, OpenQueue queue, String worker, long id) {
        this.state = state;
        this.queue = queue;
        this.lifecycle = new JobLifecycle(state, queue);
        this.worker = worker;
        this.id = id;
    }

    /** Leases available jobs. If the lease already exists, extends it and returns the jobs that it still holds. */
    Outcome take(QueueCommand.Lease request, long incarnation) {
        int jobsMax = request.getJobsMax();
        LeaseRecord existing = queue.lease(worker, id);
        if (existing == null && queue.hasEndedLease(worker, id)) {
            return new Outcome.Leased(
                    true,
                    List.of(),
                    state.clockMs(),
                    queue.record().getLeaseMs(),
                    queue.record().getMaxAttempts(),
                    false);
        }
        List<JobRange> jobs = existing == null
                ? takeAvailable(Math.clamp(jobsMax, 1, JOBS_MAX), request.getInstance())
                : held(existing).stream()
                        .filter(row -> !row.run().getCancelRequested())
                        .toList();
        long leaseMs = existing == null ? queue.record().getLeaseMs() : leaseMs(existing);
        long endsAtMs = state.clockMs() + leaseMs;
        if (existing != null) {
            extend();
        } else if (!jobs.isEmpty()) {
            LeaseRecord.Builder lease = LeaseRecord.newBuilder()
                    .setEndsAtMs(endsAtMs)
                    .setLeaseMs(state.entry().supports(Formats.APPLICATIONS) ? leaseMs : 0);
            jobs.forEach(row -> addRange(lease, row));
            if (state.entry().supports(Formats.APPLICATIONS) && !request.getNoPrefetch()) {
                recordPrefetch(lease, jobsMax, incarnation);
            }
            queue.putLease(worker, id, lease);
            checkAt(endsAtMs);
        }
        return new Outcome.Leased(
                existing != null || !jobs.isEmpty(),
                jobs.stream()
                        .map(row -> new Outcome.LeasedRange(
                                row.first(), row.last(), row.run().getAttempts()))
                        .toList(),
                endsAtMs,
                leaseMs,
                queue.record().getMaxAttempts(),
                jobs.size() == 1 && jobs.get(0).hasTimedOut());
    }

    /** Records that the worker may be prefetching. This holds from a request for several jobs until the worker's last lease ends. */
    private void recordPrefetch(LeaseRecord.Builder lease, int jobsMax, long incarnation) {
        LastLeaseRecord previous = queue.lastLease(worker, incarnation);
        if (previous == null && jobsMax <= 1) {
            return;
        }
        lease.getPrefetchBuilder().setIncarnation(incarnation);
        if (previous != null) {
            lease.getPrefetchBuilder().setBehind(previous);
        }
        long last = lease.getJobs(lease.getJobsCount() - 1).getLast();
        queue.putLastLease(
                worker, incarnation, LastLeaseRecord.newBuilder().setLeaseId(id).setSequence(last));
    }

    private List<JobRange> takeAvailable(int jobsMax, String instance) {
        List<JobRange> taken = new ArrayList<>();
        long jobsLeft = jobsMax;
        long bytesLeft = BYTES_MAX;
        long rowsLeft = Math.clamp(state.scanBudgetLeft(), ROWS_GUARANTEED, JOBS_MAX);
        for (; !queue.record().getPaused() && rowsLeft > 0 && jobsLeft > 0 && bytesLeft > 0; rowsLeft--) {
            JobRange row = queue.nextAvailable();
            if (row == null) {
                break;
            }
            state.chargeScan(1);
            if (!row.isReady() || lifecycle.applyDue(row)) {
                continue;
            }
            // A job that timed out may have crashed its worker. Lease it alone so that it cannot fail other jobs again.
            boolean alone = row.hasTimedOut();
            if (alone && !taken.isEmpty()) {
                break;
            }
            long jobBytes = Math.max(1, row.run().getBytes() / row.run().getCount());
            long count = alone ? 1 : Math.min(jobsLeft, Math.max(1, bytesLeft / jobBytes));
            JobRange leased =
                    lifecycle.lease(queue.isolate(row, row.first(), row.first() + count - 1), worker, id, instance);
            taken.add(leased);
            jobsLeft -= alone ? jobsLeft : leased.run().getCount();
            bytesLeft -= leased.run().getBytes() + (leased.last() < row.last() ? bytesLeft : 0);
        }
        return taken;
    }

    private static void addRange(LeaseRecord.Builder lease, JobRange row) {
        int newest = lease.getJobsCount() - 1;
        if (newest >= 0 && lease.getJobs(newest).getLast() + 1 == row.first()) {
            lease.getJobsBuilder(newest).setLast(row.last());
        } else {
            lease.addJobsBuilder().setFirst(row.first()).setLast(row.last());
        }
    }

    Outcome extend() {
        LeaseRecord lease = queue.lease(worker, id);
        if (lease == null) {
            return new Outcome.Refused(Rejection.LEASE_LOST);
        }
        long endsAtMs = state.clockMs() + leaseMs(lease);
        queue.putLease(worker, id, lease.toBuilder().setEndsAtMs(endsAtMs).clearGraces());
        return new Outcome.LeaseExtended(endsAtMs, List.copyOf(lease.getCancelledList()));
    }

    Outcome settle(List<QueueCommand.Result> results) {
        long jobs = 0;
        for (QueueCommand.Result result : results) {
            jobs += Math.max(1, Integer.toUnsignedLong(result.getCount()));
            if (result.getFirst() < 0
                    || result.getFirst() > Long.MAX_VALUE / 2
                    || jobs > JOBS_MAX
                    || result.getActionValue() < 1
                    || result.getAction() == QueueCommand.Action.UNRECOGNIZED) {
                return new Outcome.Refused(Rejection.BAD_REQUEST);
            }
        }
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        List<Long> lost = new ArrayList<>();
        boolean allSettled = false;
        for (QueueCommand.Result result : results) {
            if (result.getFirst() != 0) {
                settleRange(result, lost);
            } else if (!allSettled) {
                LeaseRecord lease = queue.lease(worker, id);
                (lease == null ? List.<JobRange>of() : held(lease)).forEach(row -> apply(row, result));
                allSettled = true;
            }
        }
        return new Outcome.JobsSettled(List.copyOf(lost));
    }

    private void settleRange(QueueCommand.Result result, List<Long> lost) {
        long last = result.getFirst() + Math.max(1, result.getCount()) - 1;
        for (long next = result.getFirst(); next <= last; ) {
            JobRange row = JobRange.find(state.transaction(), queue.name(), next, next);
            long upTo = row == null ? next : Math.min(last, row.last());
            state.chargeScan(1);
            if (row != null && row.isHeldBy(worker, id)) {
                apply(queue.isolate(row, next, upTo), result);
            } else if (result.getAction() != QueueCommand.Action.RETURN
                    && (row == null || !isRepeat(row, result.getAction()))) {
                LongStream.rangeClosed(next, upTo).forEach(lost::add);
            }
            next = upTo + 1;
        }
    }

    private boolean isRepeat(JobRange row, QueueCommand.Action action) {
        AttemptResult expected = switch (action) {
            case CONFIRM -> AttemptResult.ATTEMPT_CONFIRMED;
            case RELEASE -> AttemptResult.ATTEMPT_RELEASED;
            default -> AttemptResult.ATTEMPT_REJECTED;
        };
        return row.run().getHistoryList().stream()
                .anyMatch(attempt -> attempt.getLeaseId() == id
                        && attempt.getWorker().equals(worker)
                        && attempt.getResult() == expected);
    }

    private void apply(JobRange row, QueueCommand.Result result) {
        String reason = FailureReasons.storable(state, row.run().getSender(), result.getReason());
        switch (result.getAction()) {
            case CONFIRM -> lifecycle.confirm(row);
            case RELEASE ->
                lifecycle.release(
                        row,
                        reason,
                        result.hasDelayMs()
                                ? OptionalLong.of(QueueApplier.clampMs(result.getDelayMs()))
                                : OptionalLong.empty());
            case REJECT -> lifecycle.reject(row, reason);
            default -> lifecycle.giveBack(row);
        }
    }

    /**
     * Ends the lease if its time is up, and returns the number of rows that it read.
     *
     * @param servingSinceMs the end of the last outage, or 0
     */
    long timeOut(long nowMs, long servingSinceMs) {
        LeaseRecord lease = queue.lease(worker, id);
        if (lease == null) {
            throw new IllegalStateException("no lease " + id + " of " + worker + " in " + queue.name());
        }
        if (lease.getEndsAtMs() > nowMs) {
            checkAt(lease.getEndsAtMs());
            return 1;
        }
        long leaseMs = leaseMs(lease);
        long graceEndsMs = servingSinceMs + Math.clamp(leaseMs, GRACE_MS_MIN, GRACE_MS_MAX);
        if (lease.getEndsAtMs() - leaseMs < servingSinceMs && graceEndsMs > nowMs && lease.getGraces() < GRACES_MAX) {
            queue.putLease(
                    worker, id, lease.toBuilder().setEndsAtMs(graceEndsMs).setGraces(lease.getGraces() + 1));
            checkAt(graceEndsMs);
            return 2;
        }
        List<JobRange> rows = rows(lease);
        List<JobRange> held =
                rows.stream().filter(row -> row.isHeldBy(worker, id)).toList();
        held.forEach(
                mayBeUnstarted(lease, held) || isWorkerSuspended() ? lifecycle::timeOutUncounted : lifecycle::timeOut);
        queue.deleteLease(worker, id);
        if (state.entry().reached(Formats.VERSION_0_6)) {
            queue.putEndedLease(worker, id);
            state.taskQueue()
                    .put(new DueTask(
                            DueTask.Type.ENDED_LEASE, state.clockMs() + REMEMBERED_MS, queue.name(), id, 0, worker));
        }
        if (lease.hasPrefetch()) {
            forgetIfLast(lease.getPrefetch().getIncarnation());
        }
        return 1L + rows.size();
    }

    /**
     * Returns true if the worker may not have started the held jobs. A worker starts jobs in the order in which it received them, but
     * reports results late. A job has therefore certainly started only if it is the last one left in its lease and the last job of the
     * previous lease is settled.
     */
    private boolean mayBeUnstarted(LeaseRecord lease, List<JobRange> held) {
        if (!lease.hasPrefetch() || held.isEmpty()) {
            return false;
        }
        if (held.size() > 1 || held.get(0).run().getCount() > 1) {
            return true;
        }
        if (!lease.getPrefetch().hasBehind()) {
            return false;
        }
        LastLeaseRecord behind = lease.getPrefetch().getBehind();
        JobRange before = JobRange.find(state.transaction(), queue.name(), behind.getSequence(), behind.getSequence());
        return before != null && before.isUnsettledIn(worker, behind.getLeaseId());
    }

    private boolean isWorkerSuspended() {
        return state.entry().reached(Formats.VERSION_0_6)
                && Peers.findOrEmpty(state.transaction(), worker).getSuspended();
    }

    /** Requeues the held jobs, and returns the cost in rows. The empty lease stays until its task ends it. */
    long giveBack() {
        List<JobRange> rows = rows(Objects.requireNonNull(queue.lease(worker, id)));
        rows.stream().filter(row -> row.isHeldBy(worker, id)).forEach(lifecycle::giveBack);
        return 1 + 3L * rows.size();
    }

    private void forgetIfLast(long incarnation) {
        LastLeaseRecord last = queue.lastLease(worker, incarnation);
        if (last != null && last.getLeaseId() == id) {
            queue.deleteLastLease(worker, incarnation);
        }
    }

    private List<JobRange> held(LeaseRecord lease) {
        List<JobRange> rows = rows(lease);
        state.chargeScan(rows.size());
        return rows.stream().filter(row -> row.isHeldBy(worker, id)).toList();
    }

    /** Returns the rows of the leased jobs, except those that were trimmed. */
    private List<JobRange> rows(LeaseRecord lease) {
        List<JobRange> rows = new ArrayList<>();
        for (SequenceRange range : lease.getJobsList()) {
            JobRange row = JobRange.find(state.transaction(), queue.name(), range.getFirst(), range.getLast());
            while (row != null) {
                rows.add(row);
                row = JobRange.find(state.transaction(), queue.name(), row.last() + 1, range.getLast());
            }
        }
        return rows;
    }

    /** A lease keeps its length if the queue's setting changes, because the worker extends it at that pace. */
    private long leaseMs(LeaseRecord lease) {
        return lease.getLeaseMs() == 0 ? queue.record().getLeaseMs() : lease.getLeaseMs();
    }

    private void checkAt(long timeMs) {
        state.taskQueue().put(new DueTask(DueTask.Type.LEASE, timeMs, queue.name(), id, 0, worker));
    }
}
