package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.DurationsRecord;
import io.peerlink.state.v1.JobPointer;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.LastLeaseRecord;
import io.peerlink.state.v1.LeaseRecord;
import io.peerlink.state.v1.QueueRecord;
import io.peerlink.state.v1.QueueRecordOrBuilder;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One queue while an entry is applied. Apply thread only.
 *
 * <p>Every change of a JOBS row goes through this class, which keeps the counts and the indexes equal to the rows.
 */
public final class OpenQueue {
    private final Transaction transaction;
    private final String name;
    private final QueueRecord stored;
    private final boolean indexesUnfinished;
    private final QueueRecord.Builder record;

    /** @param indexesUnfinished whether JOB_INDEX also lists delayed and leased jobs, as it does since log format 14 */
    OpenQueue(Transaction transaction, String name, QueueRecord stored, boolean indexesUnfinished) {
        this.indexesUnfinished = indexesUnfinished;
        this.transaction = transaction;
        this.name = name;
        this.stored = stored;
        this.record = stored.toBuilder();
    }

    public String name() {
        return name;
    }

    /** Returns the current settings and counts. */
    public QueueRecordOrBuilder record() {
        return record;
    }

    /** Returns the jobs that count towards the queue's limit: unfinished jobs and dead letters. */
    public long size() {
        return available()
                + record.getDelayedJobs()
                + record.getLeasedJobs()
                + record.getDeadJobs()
                + record.getBlockedJobs();
    }

    private long available() {
        return available(record);
    }

    private static long available(QueueRecordOrBuilder queue) {
        return queue.getNewJobs() + queue.getRetryJobs() + queue.getTurnJobs();
    }

    public void configure(int maxAttempts, long leaseMs, long backoffMs, boolean paused) {
        record.setMaxAttempts(maxAttempts)
                .setLeaseMs(leaseMs)
                .setBackoffMs(backoffMs)
                .setPaused(paused);
    }

    public void blockOnDead(boolean blocks) {
        record.setBlockOnDead(blocks);
    }

    public long takeTurn() {
        return record.setLastTurn(record.getLastTurn() + 1).getLastTurn();
    }

    /** Reserves a position after all jobs for a dead letter, and returns its distance from the newest job's sequence. */
    public long takePosition() {
        return record.setRejoined(record.getRejoined() + 1).getRejoined();
    }

    void countScheduled(int by) {
        record.setScheduledJobs(record.getScheduledJobs() + by);
    }

    /** Records that jobs were leased after they had waited for this long. */
    public void countWait(long jobs, long timeMs) {
        count(record.getWaitedBuilder(), jobs, timeMs);
    }

    /** Records that jobs ended an attempt of this length. */
    public void countRun(long jobs, long timeMs) {
        count(record.getRanBuilder(), jobs, timeMs);
    }

    private static void count(DurationsRecord.Builder histogram, long jobs, long timeMs) {
        int found = Collections.binarySearch(QueueView.Durations.BOUNDS_MS, timeMs);
        int bucket = found >= 0 ? found : -found - 1;
        while (histogram.getCountsCount() <= bucket) {
            histogram.addCounts(0);
        }
        histogram.setCounts(bucket, histogram.getCounts(bucket) + jobs).setSumMs(histogram.getSumMs() + jobs * timeMs);
    }

    public void markDeleted() {
        record.setDeleted(true);
    }

    /** Adds new jobs, which have higher sequences than all others. */
    public void add(JobRange jobs) {
        if (jobs.isOrdered() && record.getOrderedFrom() == 0) {
            record.setOrderedFrom(jobs.first());
        }
        if (record.getNewJobs() == 0) {
            record.setNewFrom(jobs.first());
        }
        for (long first = jobs.first(); first <= jobs.last(); first += JobRange.JOBS_MAX) {
            put(jobs.part(first, Math.min(jobs.last(), first + JobRange.JOBS_MAX - 1)));
        }
    }

    /** Splits a row at the ends of {@code first..last}, and returns the part within. */
    public JobRange isolate(JobRange row, long first, long last) {
        if (first <= row.first() && row.last() <= last) {
            return row;
        }
        JobRange part = row.part(Math.max(first, row.first()), Math.min(last, row.last()));
        account(row, -1);
        if (row.first() < part.first()) {
            put(row.part(row.first(), part.first() - 1));
        }
        put(part);
        if (part.last() < row.last()) {
            put(row.part(part.last() + 1, row.last()));
        }
        return part;
    }

    /** Replaces a whole row. */
    public JobRange update(JobRange row, JobRun.Builder changed) {
        JobRange next = new JobRange(row.first(), changed.build());
        account(row, -1);
        put(next);
        if (row.state() == JobState.JOB_NEW && row.first() == record.getNewFrom()) {
            record.setNewFrom(row.last() + 1);
        }
        long count = row.run().getCount();
        switch (next.state()) {
            case JOB_CONFIRMED -> record.setConfirmedTotal(record.getConfirmedTotal() + count);
            case JOB_EXPIRED -> record.setExpiredTotal(record.getExpiredTotal() + count);
            case JOB_CANCELLED -> record.setCancelledTotal(record.getCancelledTotal() + count);
            case JOB_DEAD, JOB_FAILED ->
                record.setFailedTotal(record.getFailedTotal() + (row.state() == JobState.JOB_DEAD ? 0 : count));
            default -> {}
        }
        return next;
    }

    /** Deletes a row of finished jobs. */
    public void delete(JobRange row) {
        transaction.delete(Tables.JOBS, KeyCodec.numbered(name, row.first()));
    }

    /** Returns the first row of jobs that are available again, or null. */
    public @Nullable JobRange firstRetry() {
        JobRange row = record.getRetryJobs() == 0
                ? null
                : JobRange.findIndexed(transaction, name, JobState.JOB_RETRY, record.getRetryFrom(), Long.MAX_VALUE);
        if (row != null) {
            record.setRetryFrom(row.first());
        }
        return row;
    }

    /**
     * Returns the next row that may hold new jobs, or null if there are none. If its jobs have expired ahead of their turn, the next call
     * returns the row after it.
     */
    public @Nullable JobRange nextNew() {
        JobRange row = JobRange.findNew(transaction, name, record, 0);
        if (row != null) {
            record.setNewFrom(row.state() == JobState.JOB_NEW ? row.first() : row.last() + 1);
        }
        return row;
    }

    /** Returns the next row to lease, or null. Retries come first. Like {@link #nextNew}, it can return a row that is no longer new. */
    public @Nullable JobRange nextAvailable() {
        JobRange retry = firstRetry();
        if (retry != null) {
            return retry;
        }
        JobRange unordered = nextNew();
        JobRange turn = JobRange.findTurn(transaction, name, record);
        if (turn == null) {
            return unordered;
        }
        record.setTurnFrom(turn.run().getTurn());
        return unordered != null && unordered.first() <= turn.run().getBehind() ? unordered : turn;
    }

    /** Returns the blocked row with the lowest sequence, or null. */
    public @Nullable JobRange firstBlocked() {
        JobRange row = record.getBlockedJobs() == 0
                ? null
                : JobRange.findIndexed(
                        transaction, name, JobState.JOB_BLOCKED, record.getBlockedFrom(), Long.MAX_VALUE);
        if (row != null) {
            record.setBlockedFrom(row.first());
        }
        return row;
    }

    public @Nullable LeaseRecord lease(String worker, long id) {
        return transaction.get(Tables.LEASES, KeyCodec.numbered(name, worker, id));
    }

    public void putLease(String worker, long id, LeaseRecord.Builder lease) {
        transaction.put(Tables.LEASES, KeyCodec.numbered(name, worker, id), lease.build());
    }

    public void deleteLease(String worker, long id) {
        transaction.delete(Tables.LEASES, KeyCodec.numbered(name, worker, id));
    }

    public boolean hasEndedLease(String worker, long id) {
        return transaction.get(Tables.ENDED_LEASES, KeyCodec.numbered(name, worker, id)) != null;
    }

    public void putEndedLease(String worker, long id) {
        transaction.put(Tables.ENDED_LEASES, KeyCodec.numbered(name, worker, id), Empty.getDefaultInstance());
    }

    public @Nullable LastLeaseRecord lastLease(String worker, long incarnation) {
        return transaction.get(Tables.LAST_LEASES, KeyCodec.numbered(name, worker, incarnation));
    }

    public void putLastLease(String worker, long incarnation, LastLeaseRecord.Builder lease) {
        transaction.put(Tables.LAST_LEASES, KeyCodec.numbered(name, worker, incarnation), lease.build());
    }

    public void deleteLastLease(String worker, long incarnation) {
        transaction.delete(Tables.LAST_LEASES, KeyCodec.numbered(name, worker, incarnation));
    }

    private void put(JobRange row) {
        transaction.put(Tables.JOBS, KeyCodec.numbered(name, row.first()), row.run());
        if (row.state() == JobState.JOB_RETRY && (record.getRetryJobs() == 0 || row.first() < record.getRetryFrom())) {
            record.setRetryFrom(row.first());
        }
        if (row.state() == JobState.JOB_BLOCKED
                && (record.getBlockedJobs() == 0 || row.first() < record.getBlockedFrom())) {
            record.setBlockedFrom(row.first());
        }
        account(row, 1);
    }

    /** Adds a row to the counts and the index (1), or removes it from them (-1). */
    private void account(JobRange row, int sign) {
        long jobs = (long) sign * row.run().getCount();
        switch (row.state()) {
            case JOB_NEW -> record.setNewJobs(record.getNewJobs() + jobs);
            case JOB_RETRY -> record.setRetryJobs(record.getRetryJobs() + jobs);
            case JOB_DELAYED -> record.setDelayedJobs(record.getDelayedJobs() + jobs);
            case JOB_LEASED -> record.setLeasedJobs(record.getLeasedJobs() + jobs);
            case JOB_DEAD -> record.setDeadJobs(record.getDeadJobs() + jobs);
            case JOB_BLOCKED -> {
                record.setBlockedJobs(record.getBlockedJobs() + jobs);
                point(Tables.BLOCKED_JOBS, row.positionKey(name), row, sign);
            }
            case JOB_TURN -> {
                record.setTurnJobs(record.getTurnJobs() + jobs);
                point(Tables.TURNS, KeyCodec.numbered(name, row.run().getTurn()), row, sign);
            }
            default -> {
                return;
            }
        }
        record.setBytes(record.getBytes() + sign * row.run().getBytes());
        if (row.state() == JobState.JOB_RETRY
                || row.state() == JobState.JOB_DEAD
                || row.followsOrderedJob(record)
                || (indexesUnfinished && row.state() != JobState.JOB_NEW)) {
            byte[] key = JobRange.indexKey(name, row.state(), row.first());
            if (sign > 0) {
                transaction.put(Tables.JOB_INDEX, key, Empty.getDefaultInstance());
            } else {
                transaction.delete(Tables.JOB_INDEX, key);
            }
        }
    }

    private void point(Table<JobPointer> index, byte[] key, JobRange row, int sign) {
        if (sign > 0) {
            transaction.put(
                    index, key, JobPointer.newBuilder().setFirst(row.first()).build());
        } else {
            transaction.delete(index, key);
        }
    }

    void store(List<Effect> effects) {
        QueueRecord changed = record.build();
        if (!changed.equals(stored)) {
            transaction.put(Tables.QUEUES, KeyCodec.name(name), changed);
        }
        if (record.getDeleted() || (available() > 0 && !record.getPaused())) {
            effects.add(new Effect.JobsAvailable(name, record.getDeleted() ? Long.MAX_VALUE : available()));
        } else if (available(stored) > 0 && !stored.getPaused()) {
            effects.add(new Effect.JobsAvailable(name, 0));
        }
    }
}
