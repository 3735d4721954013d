package io.peerlink.statemachine.state;

import io.peerlink.state.v1.DueRecord;
import io.peerlink.state.v1.DueRun;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The queue of {@link DueTask}s, as the entry being applied reads and changes it.
 *
 * <p>All message tasks that one entry schedules for the same time share one row, however many conversations they cover.
 * Otherwise each message in an entry with many senders would cost two rows. Apply thread only.
 */
public final class TaskQueue {
    /** The order of the tasks within a row. */
    private static final Comparator<DueRun> ORDER = Comparator.comparing(DueRun::getConversation)
            .thenComparingLong(DueRun::getFirstSequence)
            .thenComparing(DueRun::getPeer);

    private final Transaction transaction;
    private final TaskProgress progress;
    private final long logIndex;
    private final TreeMap<Slot, List<DueRun>> scheduled = new TreeMap<>();
    private @Nullable OpenGroup open;
    private boolean hasStored;

    TaskQueue(Transaction transaction, TaskProgress progress, long logIndex) {
        this.transaction = transaction;
        this.progress = progress;
        this.logIndex = logIndex;
    }

    /** The type and time that all tasks of a row share. */
    private record Slot(DueTask.Type type, long timeMs) implements Comparable<Slot> {
        @Override
        public int compareTo(Slot other) {
            int types = type.compareTo(other.type);
            return types != 0 ? types : Long.compare(timeMs, other.timeMs);
        }
    }

    /** A row whose tasks are being executed one by one. */
    private static final class OpenGroup {
        private final DueTask key;
        private final DueRecord record;
        private int done;

        private OpenGroup(DueTask key, DueRecord record) {
            this.key = key;
            this.record = record;
        }

        private boolean isDone() {
            return done == record.getRunsCount();
        }

        private DueTask first() {
            DueRun run = record.getRuns(done);
            return new DueTask(
                    key.type(),
                    key.timeMs(),
                    run.getConversation(),
                    run.getFirstSequence(),
                    run.getUpTo(),
                    run.getPeer());
        }
    }

    public void put(DueTask task) {
        if (task.type() == DueTask.Type.INCARNATION
                || task.type() == DueTask.Type.SCHEDULE
                || task.type() == DueTask.Type.SIGN_IN_LINKS) {
            // These tasks get rows of their own, so that they can be deleted by key.
            putRow(task, DueRecord.getDefaultInstance());
        } else {
            scheduled
                    .computeIfAbsent(new Slot(task.type(), task.timeMs()), _ -> new ArrayList<>())
                    .add(DueRun.newBuilder()
                            .setConversation(task.name())
                            .setFirstSequence(task.number())
                            .setUpTo(task.upTo())
                            .setPeer(task.peer())
                            .build());
        }
    }

    /**
     * Schedules the expiry of a run's messages. Thousands of them may expire at different times, so each task schedules
     * the next one.
     */
    void putExpiries(String conversation, long first, SortedSet<Long> timesMs) {
        if (timesMs.size() > 1) {
            put(new DueTask(DueTask.Type.EXPIRY, timesMs.first(), conversation, first, DueTask.UNBOUNDED, ""));
        } else {
            timesMs.forEach(timeMs -> put(new DueTask(DueTask.Type.EXPIRY, timeMs, conversation, first)));
        }
    }

    /** Removes a task, which must be the one that {@link #next} returned or have a row of its own. */
    public void delete(DueTask task) {
        if (open != null && !open.isDone() && open.first().equals(task)) {
            open.done++;
        } else {
            transaction.delete(Tables.DUE, task.key());
        }
    }

    /** Returns the first task of this type with a time up to {@code timeMs}, or null. */
    public @Nullable DueTask next(DueTask.Type type, long timeMs) {
        if (open != null && open.key.type() == type && !open.isDone()) {
            return open.first();
        }
        store();
        byte[] start = progress.start(type);
        byte[] end = DueTask.endKey(type, timeMs);
        if (timeMs < 0 || Arrays.compareUnsigned(start, end) >= 0) {
            return null;
        }
        Row<DueRecord> row = transaction.ceiling(Tables.DUE, start, end);
        progress.setStart(type, row == null ? end : row.key());
        if (row == null) {
            return null;
        }
        DueTask task = DueTask.at(type, row.key());
        if (!task.isGroup()) {
            return task;
        }
        open = new OpenGroup(task, row.value());
        return open.first();
    }

    /** Writes the newly scheduled tasks, and the remaining tasks of the row being executed. */
    void store() {
        closeGroup();
        scheduled.forEach(this::store);
        hasStored |= !scheduled.isEmpty();
        scheduled.clear();
    }

    private void store(Slot slot, List<DueRun> runs) {
        DueTask group = DueTask.group(slot.type, slot.timeMs, logIndex);
        // The row can exist only if a tick in this same entry has already stored tasks.
        DueRecord before = hasStored ? transaction.get(Tables.DUE, group.key()) : null;
        if (before != null) {
            runs.addAll(before.getRunsList());
        }
        runs.sort(ORDER);
        putRow(group, DueRecord.newBuilder().addAllRuns(runs).build());
    }

    private void closeGroup() {
        OpenGroup group = open;
        open = null;
        if (group == null || group.done == 0) {
            return;
        }
        if (group.isDone()) {
            transaction.delete(Tables.DUE, group.key.key());
        } else {
            DueRecord rest = DueRecord.newBuilder()
                    .addAllRuns(group.record.getRunsList().subList(group.done, group.record.getRunsCount()))
                    .build();
            transaction.put(Tables.DUE, group.key.key(), rest);
        }
    }

    private void putRow(DueTask task, DueRecord record) {
        byte[] key = task.key();
        transaction.put(Tables.DUE, key, record);
        progress.lowerTo(task.type(), key);
    }
}
