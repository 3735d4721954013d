package io.peerlink.statemachine.apply.queue;

import io.peerlink.state.v1.AttemptRecord;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.LeaseRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenQueue;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Cancels jobs of one queue. Apply thread only. */
public final class JobCancellation {
    /** The maximum number of rows that one purge command visits. */
    private static final int ROWS_MAX = 500;

    private final EntryState state;
    private final OpenQueue queue;
    private final JobLifecycle lifecycle;
    private final SortedSet<String> workers = new TreeSet<>();
    private long turnsFrom;

    public JobCancellation(EntryState state, OpenQueue queue) {
        this.state = state;
        this.queue = queue;
        this.lifecycle = new JobLifecycle(state, queue);
    }

    /**
     * Cancels the waiting jobs in the range, requests the cancellation of the leased ones, and purges the dead letters. Rows of finished jobs
     * are never split, because a trim plan may already name their keys.
     *
     * @return the cost in rows
     */
    public long cancel(Interval jobs) {
        long rows = 0;
        JobRange row = JobRange.find(state.transaction(), queue.name(), jobs.first(), jobs.last());
        while (row != null) {
            row.attempts().forEach(attempt -> workers.add(attempt.getWorker()));
            if (row.isWaiting()) {
                lifecycle.cancel(queue.isolate(row, jobs.first(), jobs.last()));
            } else if (row.state() == JobState.JOB_DEAD) {
                lifecycle.purgeDead(queue.isolate(row, jobs.first(), jobs.last()));
            } else if (row.state() == JobState.JOB_LEASED && !row.run().getCancelRequested()) {
                requestCancellation(queue.isolate(row, jobs.first(), jobs.last()));
            }
            rows += 3;
            row = JobRange.find(state.transaction(), queue.name(), row.last() + 1, jobs.last());
        }
        return rows;
    }

    /** Returns the workers that have leased any of the jobs passed to {@link #cancel}. */
    public SortedSet<String> workers() {
        return workers;
    }

    private void requestCancellation(JobRange row) {
        queue.update(row, row.run().toBuilder().setCancelRequested(true));
        AttemptRecord attempt = row.lastAttempt();
        LeaseRecord.Builder lease =
                Objects.requireNonNull(queue.lease(attempt.getWorker(), attempt.getLeaseId())).toBuilder();
        LongStream.rangeClosed(row.first(), row.last()).forEach(lease::addCancelled);
        queue.putLease(attempt.getWorker(), attempt.getLeaseId(), lease);
    }

    /** Cancels ready, delayed and blocked jobs up to a sequence, or up to the newest job if it is 0. */
    Outcome purgeWaiting(long upTo) {
        long newest = state.messages().of(queue.name()).lastSequence();
        long last = upTo <= 0 ? newest : Math.min(upTo, newest);
        long count = 0;
        for (int rows = 0; rows < ROWS_MAX; rows++) {
            JobRange row = next(last);
            if (row == null) {
                return new Outcome.JobsPurged(count, 0);
            }
            state.chargeScan(3);
            if (row.isWaiting()) {
                JobRange part = queue.isolate(row, 1, last);
                lifecycle.cancel(part);
                count += part.run().getCount();
            }
        }
        return new Outcome.JobsPurged(count, last);
    }

    /** Returns the next row that may hold waiting jobs up to this sequence, or null. */
    private @Nullable JobRange next(long last) {
        // Blocked jobs go first, in whole rows. Cancelling their key's holder would split them off one by one.
        JobRange row = queue.firstBlocked();
        if (row != null && row.first() <= last) {
            return row;
        }
        row = queue.record().getTurnJobs() == 0
                ? null
                : JobRange.findIndexed(state.transaction(), queue.name(), JobState.JOB_TURN, turnsFrom, last);
        turnsFrom = row == null ? last : row.first();
        if (row != null) {
            return row;
        }
        row = queue.firstRetry();
        if (row == null || row.first() > last) {
            row = queue.record().getDelayedJobs() == 0
                    ? null
                    : JobRange.findIndexed(state.transaction(), queue.name(), JobState.JOB_DELAYED, 1, last);
        }
        if (row == null) {
            row = queue.nextNew();
        }
        return row == null || row.first() > last ? null : row;
    }
}
