package io.peerlink.statemachine.trim;

import io.peerlink.log.v1.ConversationTrim;
import io.peerlink.log.v1.FinalState;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Selects the next runs to delete in one conversation, and advances its {@link FloorRecord}. An instance checks one window of runs.
 *
 * <p>A run that is not due yet is kept, and does not hold back later runs. The check restarts at the floor once a kept run may be due.
 */
final class RunSelection {
    private static final int WINDOW_RUNS_MAX = 256;

    /** Limits the product of runs and members in one window, and so the time for which a large group keeps the snapshot open. */
    private static final int WINDOW_DELIVERIES_MAX = 100_000;

    /** A window ends at a larger gap of deleted messages, because the check would read all their steps. */
    private static final int GAP_MAX = 1_000;

    /** If the kept runs span more messages than this, they are checked at most {@link #RECHECKS_MAX} times per retention period. */
    private static final int SMALL_BACKLOG = 1_000;

    private static final int RECHECKS_MAX = 10;

    /** @param cutoffMs a run that became final at or before this time is due */
    record Times(long cutoffMs, long clockMs) {}

    private final Rows rows;
    private final String conversation;
    private final FloorRecord.Builder floor;
    private final Times times;
    private final Predicate<StoredRun> mayGo;
    private final PlanBudget budget;
    private final List<CheckedRun> window = new ArrayList<>();

    private int keyedMessages;
    private int labels;

    /** The first sequence after the window. */
    private long next;

    /** No run from {@code next} on became final before this time. It is 0 if the window ended before the last old run. */
    private long laterSinceMs;

    /** @param mayGo a run that fails this test counts as young, so it also keeps all later runs */
    RunSelection(
            Rows rows,
            String conversation,
            FloorRecord.Builder floor,
            Times times,
            Predicate<StoredRun> mayGo,
            PlanBudget budget) {
        this.rows = rows;
        this.conversation = conversation;
        this.floor = floor;
        this.times = times;
        this.mayGo = mayGo;
        this.budget = budget;
    }

    /** Adds the due runs of the next window to {@code trim}. Returns false if further runs may be due. */
    boolean select(long lastSequence, ConversationTrim.Builder trim) {
        if (floor.getFirstSequence() > lastSequence) {
            return true;
        }
        // An unfinished check must reach the end first, or a large backlog could starve the runs after it.
        if (floor.getUncheckedSinceMs() != 0 && isRecheckDue()) {
            floor.setCheckedBelow(floor.getFirstSequence()).clearKeptSinceMs().clearUncheckedSinceMs();
        }
        if (floor.getUncheckedSinceMs() > times.cutoffMs()) {
            return true;
        }
        readWindow(lastSequence);
        if (!window.isEmpty()) {
            new FinalityCheck(rows, conversation, budget).check(window);
            deferRecentlyFinished();
        }
        decide(trim);
        return laterSinceMs != 0;
    }

    private boolean isRecheckDue() {
        boolean large = floor.getCheckedBelow() - floor.getFirstSequence() > SMALL_BACKLOG;
        long delayMs = large ? (times.clockMs() - times.cutoffMs()) / RECHECKS_MAX : 0;
        return floor.getKeptSinceMs() != 0 && floor.getKeptSinceMs() + delayMs <= times.cutoffMs();
    }

    private void readWindow(long lastSequence) {
        // These values hold if the scan reaches the conversation's end. Future runs are sent at or after the clock.
        next = lastSequence + 1;
        laterSinceMs = times.clockMs();
        if (floor.getCheckedBelow() <= lastSequence) {
            int runsMax = Math.min(runsMax(), budget.keysAllowed());
            rows.scanFrom(
                    Tables.MESSAGES, KeyCodec.prefix(conversation), floor.getCheckedBelow(), row -> add(row, runsMax));
        }
    }

    private int runsMax() {
        GroupRecord group =
                Conversations.isDirect(conversation) ? null : rows.get(Tables.GROUPS, KeyCodec.name(conversation));
        long members = group == null || group.getChannel() ? 1 : Math.max(1, group.getMemberCount());
        return Math.clamp(WINDOW_DELIVERIES_MAX / members, 1, WINDOW_RUNS_MAX);
    }

    private boolean add(Row<MessageRun> row, int runsMax) {
        long first = row.lastNumber();
        StoredRun run = new StoredRun(row.value());
        boolean young = run.sentAtMs() > times.cutoffMs() || !mayGo.test(run);
        boolean full = !window.isEmpty()
                && (window.size() == runsMax
                        || keyedMessages >= runsMax
                        || labels >= budget.keysMax()
                        || budget.isExhausted()
                        || first - lastOfWindow().sequences().last() > GAP_MAX);
        budget.chargeRow(row.value().getSerializedSize());
        if (young || full) {
            next = first;
            laterSinceMs = young ? row.value().getSentAtMs() : 0;
            return false;
        }
        window.add(new CheckedRun(first, run, times.clockMs()));
        keyedMessages += lastOfWindow().keyed().size();
        labels += lastOfWindow().labels().size();
        return true;
    }

    private CheckedRun lastOfWindow() {
        return window.getLast();
    }

    /**
     * Leaves the newest runs unchecked if they were sent before the cutoff and delivered just after it. Most visits of a busy conversation
     * end with such a run, and keeping it would restart the next check at the floor.
     */
    private void deferRecentlyFinished() {
        while (laterSinceMs != 0
                && !window.isEmpty()
                && !lastOfWindow().isPending()
                && lastOfWindow().finalAtMs() > times.cutoffMs()) {
            CheckedRun deferred = window.removeLast();
            next = deferred.sequences().first();
            laterSinceMs = Math.min(laterSinceMs, deferred.finalAtMs());
        }
    }

    private void decide(ConversationTrim.Builder trim) {
        List<Long> runs = new ArrayList<>();
        List<Long> jobs = new ArrayList<>();
        List<FinalState.Builder> keyed = new ArrayList<>();
        SortedMap<String, List<Long>> indexRows = new TreeMap<>();
        long oldestKept = next;
        for (CheckedRun run : window) {
            if (run.finalAtMs() <= times.cutoffMs()) {
                runs.add(run.sequences().first());
                jobs.addAll(run.jobRows());
                keyed.addAll(run.keyed());
                run.labels()
                        .forEach(row -> indexRows
                                .computeIfAbsent(row.label(), _ -> new ArrayList<>())
                                .add(run.sequences().first() + row.offset()));
            } else {
                oldestKept = Math.min(oldestKept, run.sequences().first());
                long sinceMs = run.isPending() ? times.clockMs() : run.finalAtMs();
                floor.setKeptSinceMs(floor.getKeptSinceMs() == 0 ? sinceMs : Math.min(floor.getKeptSinceMs(), sinceMs));
            }
        }
        if (floor.getFirstSequence() == floor.getCheckedBelow()) {
            floor.setFirstSequence(oldestKept);
        }
        floor.setCheckedBelow(next).setUncheckedSinceMs(laterSinceMs);
        trim.addAllRuns(Deltas.of(runs)).addAllJobs(Deltas.of(jobs));
        budget.chargeKeys((long) runs.size() + jobs.size());
        indexRows.forEach((label, sequences) -> {
            trim.addLabelsBuilder().setLabel(label).addAllSequences(Deltas.of(sequences));
            budget.chargeKeys(sequences.size());
        });
        if (!keyed.isEmpty()) {
            new FinalStateCollector(rows, conversation, keyed, budget).collect();
            keyed.forEach(trim::addFinalStates);
        }
    }
}
