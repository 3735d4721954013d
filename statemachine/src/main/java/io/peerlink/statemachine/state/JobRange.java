package io.peerlink.statemachine.state;

import io.peerlink.state.v1.AttemptRecord;
import io.peerlink.state.v1.AttemptResult;
import io.peerlink.state.v1.JobPointer;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.OrderKeyRecord;
import io.peerlink.state.v1.QueueRecordOrBuilder;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One row of the JOBS table, and the reads that find such rows. */
public record JobRange(long first, JobRun run) {
    /** The most jobs in one row. It bounds the backward seek for the row that holds a job. */
    static final int JOBS_MAX = 1_000;

    public long last() {
        return first + run.getCount() - 1;
    }

    public Interval interval() {
        return new Interval(first, last());
    }

    public JobState state() {
        return run.getState();
    }

    /** Returns the newest attempt, or the default instance if there has been none. */
    public AttemptRecord lastAttempt() {
        return run.getHistoryCount() == 0
                ? AttemptRecord.getDefaultInstance()
                : run.getHistory(run.getHistoryCount() - 1);
    }

    /** Returns true if the jobs are ready, delayed or blocked. */
    public boolean isWaiting() {
        return isReady() || state() == JobState.JOB_DELAYED || state() == JobState.JOB_BLOCKED;
    }

    public boolean isReady() {
        return state() == JobState.JOB_NEW || state() == JobState.JOB_RETRY || state() == JobState.JOB_TURN;
    }

    public boolean isOrdered() {
        return !run.getOrderKey().isEmpty();
    }

    /** Returns the key of this row's first job in BLOCKED_JOBS. */
    public byte[] positionKey(String queue) {
        return KeyCodec.numbered(queue, run.getOrderKey(), first + run.getPositionOffset());
    }

    /** Returns the sequence of the job that holds this row's order key, or 0. */
    public long keyHolder(Rows rows, String queue) {
        OrderKeyRecord key = isOrdered() ? rows.get(Tables.ORDER_KEYS, KeyCodec.names(queue, run.getOrderKey())) : null;
        return key == null ? 0 : key.getHolder();
    }

    public boolean isHeldBy(String worker, long leaseId) {
        return state() == JobState.JOB_LEASED
                && lastAttempt().getLeaseId() == leaseId
                && lastAttempt().getWorker().equals(worker);
    }

    /** Returns true if the most recent finished attempt timed out. Returning jobs unstarted does not count as an attempt. */
    public boolean hasTimedOut() {
        return run.getHistoryCount() + run.getUncountedCount() > 0
                && endsWithTimeout(
                        attempts().filter(attempt -> attempt.getResult() != AttemptResult.ATTEMPT_IN_PROGRESS));
    }

    /** Returns true if the worker's most recent lease of these jobs timed out. */
    public boolean wasLostBy(String worker) {
        return !(state() == JobState.JOB_LEASED && lastAttempt().getWorker().equals(worker))
                && endsWithTimeout(
                        attempts().filter(attempt -> attempt.getWorker().equals(worker)));
    }

    /** Returns true if the lease still holds these jobs, or held them until it timed out. */
    public boolean isUnsettledIn(String worker, long leaseId) {
        return isHeldBy(worker, leaseId)
                || endsWithTimeout(attempts()
                        .filter(attempt -> attempt.getLeaseId() == leaseId
                                && attempt.getWorker().equals(worker)));
    }

    /** Returns the recorded attempts, counted or not. */
    public Stream<AttemptRecord> attempts() {
        return Stream.concat(run.getUncountedList().stream(), run.getHistoryList().stream());
    }

    private static boolean endsWithTimeout(Stream<AttemptRecord> attempts) {
        return attempts.sorted(Comparator.comparingLong(AttemptRecord::getStartedAtMs)
                        .thenComparingLong(AttemptRecord::getEndedAtMs))
                .reduce((earlier, later) -> later)
                .filter(last -> last.getResult() == AttemptResult.ATTEMPT_TIMED_OUT)
                .isPresent();
    }

    /** Returns the worker whose attempt ended these jobs, or else the queue's name. */
    public String recipient(String queue) {
        boolean byWorker = switch (state()) {
            case JOB_CONFIRMED, JOB_DEAD, JOB_FAILED -> run.getHistoryCount() > 0;
            default -> false;
        };
        return byWorker ? lastAttempt().getWorker() : queue;
    }

    /** Returns a part of this row, with its proportion of the bytes. The parts of a row add up to the whole. */
    JobRange part(long from, long to) {
        long bytes = bytesOf(to - first + 1) - bytesOf(from - first);
        return new JobRange(
                from,
                run.toBuilder().setCount((int) (to - from + 1)).setBytes(bytes).build());
    }

    private long bytesOf(long jobs) {
        return run.getBytes() * jobs / run.getCount();
    }

    /** Returns the first row that has a job in {@code first..last}, or null. */
    public static @Nullable JobRange find(Rows rows, String queue, long first, long last) {
        if (first > last) {
            return null;
        }
        byte[] prefix = KeyCodec.prefix(queue);
        byte[] key = KeyCodec.append(prefix, first);
        var row = rows.floor(Tables.JOBS, KeyCodec.append(prefix, Math.max(0, first - JOBS_MAX)), key);
        if (row == null || row.lastNumber() + row.value().getCount() <= first) {
            row = rows.ceiling(Tables.JOBS, key, KeyCodec.after(KeyCodec.append(prefix, last)));
        }
        return row == null ? null : new JobRange(row.lastNumber(), row.value());
    }

    /** Returns the first row in an indexed state that starts in {@code first..last}, or null. */
    public static @Nullable JobRange findIndexed(Rows rows, String queue, JobState state, long first, long last) {
        var entry = rows.ceiling(
                Tables.JOB_INDEX, indexKey(queue, state, first), KeyCodec.after(indexKey(queue, state, last)));
        return entry == null ? null : find(rows, queue, entry.lastNumber(), entry.lastNumber());
    }

    /** Returns the next row that may hold new jobs, or null. It passes any number of ordered jobs with one seek. */
    public static @Nullable JobRange findNew(Rows rows, String queue, QueueRecordOrBuilder record, long from) {
        if (record.getNewJobs() == 0) {
            return null;
        }
        JobRange row = find(rows, queue, Math.max(from, record.getNewFrom()), Long.MAX_VALUE);
        return row != null && row.state() != JobState.JOB_NEW && row.followsOrderedJob(record)
                ? findIndexed(rows, queue, JobState.JOB_NEW, row.first(), Long.MAX_VALUE)
                : row;
    }

    boolean followsOrderedJob(QueueRecordOrBuilder record) {
        return record.getOrderedFrom() > 0 && first >= record.getOrderedFrom();
    }

    /** Returns the ordered job whose turn is next, or null. */
    public static @Nullable JobRange findTurn(Rows rows, String queue, QueueRecordOrBuilder record) {
        if (record.getTurnJobs() == 0) {
            return null;
        }
        // The record names the last turn that was found. Turns rarely have gaps, so reads by key usually save the seek.
        long turn = record.getTurnFrom();
        JobPointer next = rows.get(Tables.TURNS, KeyCodec.numbered(queue, turn));
        if (next == null) {
            next = rows.get(Tables.TURNS, KeyCodec.numbered(queue, turn + 1));
        }
        return follow(rows, queue, next != null ? next : rows.firstFrom(Tables.TURNS, KeyCodec.prefix(queue), turn));
    }

    /** Returns the first blocked row of this row's order key from this row's position on, or null. */
    public @Nullable JobRange nextBlocked(Rows rows, String queue) {
        byte[] key = positionKey(queue);
        return follow(
                rows,
                queue,
                rows.firstFrom(
                        Tables.BLOCKED_JOBS, Arrays.copyOf(key, key.length - Long.BYTES), KeyCodec.lastNumber(key)));
    }

    private static @Nullable JobRange follow(Rows rows, String queue, @Nullable JobPointer pointer) {
        return pointer == null
                ? null
                : new JobRange(
                        pointer.getFirst(),
                        Objects.requireNonNull(rows.get(Tables.JOBS, KeyCodec.numbered(queue, pointer.getFirst()))));
    }

    /** Returns the first row of dead letters that has a job in {@code first..last}, or null. */
    public static @Nullable JobRange findDead(Rows rows, String queue, long first, long last) {
        return findIn(rows, queue, JobState.JOB_DEAD, first, last);
    }

    /** Returns the first row in an indexed state that has a job in {@code first..last}, or null. */
    public static @Nullable JobRange findIn(Rows rows, String queue, JobState state, long first, long last) {
        JobRange holder = first > last ? null : find(rows, queue, first, first);
        return holder != null && holder.state() == state ? holder : findIndexed(rows, queue, state, first, last);
    }

    static byte[] indexKey(String queue, JobState state, long first) {
        return KeyCodec.append(KeyCodec.numbered(queue, state.getNumber()), first);
    }
}
