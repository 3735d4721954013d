package io.peerlink.statemachine.state;

import io.peerlink.state.v1.IncarnationRecord;
import io.peerlink.state.v1.OutcomeRecord;
import io.peerlink.state.v1.OutcomeSpan;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request outcomes of one incarnation while an entry is applied. Apply thread only.
 *
 * <p>Invariant: the stored outcomes cover {@code lowestUnsettled..lastSequence} without gaps. The first row may start earlier.
 */
public final class SessionLedger {
    /**
     * The granularity of the last-use time. It is part of the log format, and well below the minimum retention time of one minute.
     */
    public static final long USE_STEP_MS = 10_000;

    /**
     * The maximum number of outcomes stored inline in the incarnation's row. A client with one request in flight then needs no other row.
     * Beyond this number, separate rows are cheaper, because every entry rewrites the incarnation's row.
     */
    private static final int NEWEST_MAX = 8;

    private static final ContiguousRows<OutcomeRecord> ROWS =
            new ContiguousRows<>(Tables.OUTCOMES, OutcomeRecord::getChecksumsCount);

    private final String peer;
    private final long incarnation;
    private final byte[] prefix;
    private final Transaction transaction;
    private IncarnationRecord stored;
    private long lastSequence;
    private long lowestUnsettled;
    private long usedAtMs;
    private long taskAtMs;
    private int keyChanges;

    /** The inline outcomes. They end at {@code lastSequence}, or just before the open outcomes if there are any. */
    private OutcomeRecord newest;

    private OutcomeRecord.@Nullable Builder open;
    private long openFirst;
    private OutcomeSpan.@Nullable Builder span;

    private @Nullable Row<OutcomeRecord> recalled;

    SessionLedger(Transaction transaction, String peer, long incarnation, IncarnationRecord stored) {
        this.transaction = transaction;
        this.peer = peer;
        this.incarnation = incarnation;
        this.prefix = KeyCodec.numbered(peer, incarnation);
        this.newest = stored.getNewest();
        this.stored = stored;
        this.lastSequence = stored.getLastSequence();
        this.lowestUnsettled = stored.getLowestUnsettled();
        this.usedAtMs = stored.getUsedAtMs();
        this.taskAtMs = usedAtMs - stored.getTaskLagMs();
        this.keyChanges = stored.getKeyChanges();
    }

    public String peer() {
        return peer;
    }

    public long incarnation() {
        return incarnation;
    }

    public long lastSequence() {
        return lastSequence;
    }

    public long lowestUnsettled() {
        return lowestUnsettled;
    }

    /** Returns the peer's key change count at the time the session was opened. */
    public int keyChanges() {
        return keyChanges;
    }

    public void openedWith(int changes) {
        keyChanges = changes;
    }

    /** An outcome recalled for a repeated request, with the checksum of the request that it answers. */
    public record Recalled(RequestResult result, int checksum) {}

    /** Marks the session as used now, which postpones its deletion. Since log format 15, its task stays in place until it is due. */
    public void reopen(EntryState state) {
        usedAtMs = state.clockMs();
        if (!state.entry().reached(Formats.VERSION_0_4)) {
            moveTask(state.taskQueue());
        }
    }

    /** Makes the next tick delete the incarnation. */
    public void expire(TaskQueue taskQueue) {
        usedAtMs = 0;
        moveTask(taskQueue);
    }

    public long usedAtMs() {
        return usedAtMs;
    }

    /** Moves the task that deletes the incarnation to the time of its last use. */
    public void moveTask(TaskQueue taskQueue) {
        taskQueue.delete(due());
        taskAtMs = usedAtMs;
        taskQueue.put(due());
    }

    /** Like {@link #reopen}, but does nothing within {@link #USE_STEP_MS} of the last recorded use. */
    public void use(EntryState state) {
        if (state.clockMs() - usedAtMs >= USE_STEP_MS) {
            reopen(state);
        }
    }

    /**
     * Raises the lowest sequence that may be retried, and deletes the outcomes below it.
     *
     * @param rowsMax the maximum number of rows to delete; a later call deletes the rest
     * @return the number of rows deleted
     */
    public long settleBelow(long sequence, long rowsMax) {
        long wanted = Long.compareUnsigned(sequence, lastSequence + 1) > 0 ? lastSequence + 1 : sequence;
        if (wanted <= lowestUnsettled) {
            return 0;
        }
        seal();
        recalled = null;
        long below = Math.min(wanted, newestFirst());
        Deleted deleted = deleteRows(lowestUnsettled, below, rowsMax);
        if (deleted.below() < below) {
            lowestUnsettled = deleted.below();
        } else {
            newest = OutcomeSpans.from(wanted, newest, newestFirst());
            lowestUnsettled = wanted;
        }
        return deleted.rows();
    }

    /** Records the outcomes of the next sequences, one per checksum. {@code result} is the outcome of the first. */
    public void record(RequestResult result, List<Integer> checksums, long clockMs) {
        long first = lastSequence + 1;
        lastSequence += checksums.size();
        OutcomeRecord.Builder row = open;
        if (row == null) {
            row = OutcomeRecord.newBuilder();
            open = row;
            openFirst = first;
        }
        row.addAllChecksums(checksums);
        OutcomeSpan.Builder last = span;
        if (last != null && OutcomeSpans.extend(last, result)) {
            last.setCount(last.getCount() + checksums.size());
            return;
        }
        if (last != null) {
            row.addSpans(last);
        }
        span = OutcomeSpans.start(first, clockMs, result).setCount(checksums.size());
    }

    /** Returns the recorded outcome of a request in {@code lowestUnsettled..lastSequence}. */
    public Recalled recall(long sequence) {
        seal();
        if (sequence >= newestFirst()) {
            return recall(newest, newestFirst(), sequence);
        }
        Row<OutcomeRecord> row = recalled;
        if (row == null || !holds(row, sequence)) {
            row = transaction.floor(Tables.OUTCOMES, prefix, KeyCodec.append(prefix, sequence));
            if (row == null || !holds(row, sequence)) {
                throw new IllegalStateException("no outcome " + sequence + " of " + peer + "/" + incarnation);
            }
            recalled = row;
        }
        return recall(row.value(), row.lastNumber(), sequence);
    }

    private static Recalled recall(OutcomeRecord outcomes, long first, long sequence) {
        return new Recalled(OutcomeSpans.resultAt(outcomes, sequence), outcomes.getChecksums((int) (sequence - first)));
    }

    /** Deletes everything about the incarnation. The ledger must not be used afterwards. */
    long forget(TaskQueue taskQueue) {
        seal();
        taskQueue.delete(due());
        long rows = deleteRows(lowestUnsettled, newestFirst(), Long.MAX_VALUE).rows();
        transaction.delete(Tables.INCARNATIONS, prefix);
        return rows;
    }

    void store() {
        seal();
        IncarnationRecord.Builder row = IncarnationRecord.newBuilder()
                .setLastSequence(lastSequence)
                .setLowestUnsettled(lowestUnsettled)
                .setUsedAtMs(usedAtMs)
                .setTaskLagMs(usedAtMs - taskAtMs)
                .setKeyChanges(keyChanges);
        if (newest.getChecksumsCount() > 0) {
            row.setNewest(newest);
        }
        IncarnationRecord now = row.build();
        if (!now.equals(stored)) {
            transaction.put(Tables.INCARNATIONS, prefix, now);
            stored = now;
        }
    }

    /** Returns the sequence of the first inline outcome, or the next sequence if there is none. */
    private long newestFirst() {
        return lastSequence + 1 - newest.getChecksumsCount();
    }

    /** Makes open outcomes readable. */
    private void seal() {
        OutcomeRecord.Builder row = open;
        OutcomeSpan.Builder last = span;
        if (row == null || last == null) {
            return;
        }
        open = null;
        span = null;
        OutcomeRecord sealed = row.addSpans(last).build();
        OutcomeRecord before = newest;
        int kept = before.getChecksumsCount() + sealed.getChecksumsCount();
        if (kept <= NEWEST_MAX) {
            newest = before.toBuilder().mergeFrom(sealed).build();
            return;
        }
        if (before.getChecksumsCount() > 0) {
            put(openFirst - before.getChecksumsCount(), before);
        }
        if (sealed.getChecksumsCount() <= NEWEST_MAX) {
            newest = sealed;
        } else {
            newest = OutcomeRecord.getDefaultInstance();
            put(openFirst, sealed);
        }
    }

    private void put(long first, OutcomeRecord outcomes) {
        transaction.insert(Tables.OUTCOMES, KeyCodec.append(prefix, first), outcomes);
    }

    /** The number of rows deleted, and the sequence below which the deletion is complete. */
    private record Deleted(long rows, long below) {}

    // Deletes outcome rows. Starts at the row that holds {@code lowest} and stops by counting, so it never scans
    // tombstones.
    private Deleted deleteRows(long lowest, long below, long rowsMax) {
        if (lowest >= below) {
            return new Deleted(0, below);
        }
        long[] deleted = {0, below};
        boolean found = ROWS.walk(transaction, prefix, lowest, (first, row) -> {
            long next = first + row.getChecksumsCount();
            if (next <= below) {
                transaction.delete(Tables.OUTCOMES, KeyCodec.append(prefix, first));
                deleted[0]++;
            }
            deleted[1] = Math.min(next, below);
            return next < below && deleted[0] < rowsMax;
        });
        if (!found) {
            throw new IllegalStateException("no outcome " + lowest + " of " + peer + "/" + incarnation);
        }
        return new Deleted(deleted[0], deleted[1]);
    }

    private static boolean holds(Row<OutcomeRecord> row, long sequence) {
        return row.lastNumber() <= sequence
                && sequence < row.lastNumber() + row.value().getChecksumsCount();
    }

    private DueTask due() {
        return new DueTask(DueTask.Type.INCARNATION, taskAtMs, peer, incarnation);
    }
}
