package io.peerlink.statemachine.apply.withdraw;

import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.StoredRun;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes one step in cancelling the pending messages of a group whose history is deleted. Trimming can then delete all its messages. */
public final class HistoryDeletion {
    private static final int RUNS_PER_STEP = 100;

    /** Limits the product of message ranges and members in one step. A step always takes at least one range. */
    private static final int ENDINGS_PER_STEP = 1_000;

    private final EntryState state;
    private final RowBudget budget;
    private final SortedMap<String, List<Withdrawals.Part>> partsBySender = new TreeMap<>();
    private int partsLeft;
    private int runs;
    private long bytes;
    private long next;

    public HistoryDeletion(EntryState state, RowBudget budget) {
        this.state = state;
        this.budget = budget;
    }

    public void resume(DueTask due) {
        String group = due.name();
        int members = Participants.recipients(state.transaction(), group, "", ENDINGS_PER_STEP)
                .list()
                .size();
        budget.charge(members);
        partsLeft = Math.max(1, ENDINGS_PER_STEP / Math.max(1, members));
        long from = Math.max(due.number(), state.messages().floor(group));
        next = due.upTo() + 1;
        Messages.walk(state.transaction(), group, from, due.upTo(), (first, row) -> {
            budget.chargeFor(row);
            return collect(first, new StoredRun(row), from);
        });
        partsBySender.forEach((sender, parts) -> {
            Withdrawals withdrawals = new Withdrawals(state, group, sender);
            withdrawals.cancel(parts);
            budget.charge(withdrawals.rows());
        });
        if (next <= due.upTo()) {
            state.taskQueue().put(due.rest(next, due.upTo()));
        }
    }

    /** Collects the run's messages from a sequence on. Returns false once the step is full, and then sets where the next one starts. */
    private boolean collect(long first, StoredRun run, long from) {
        for (StoredRun.Span span : run.spans()) {
            Interval range = new Interval(first + span.offset(), first + span.offset() + span.count() - 1);
            if (range.last() < from) {
                continue;
            }
            if (partsLeft-- == 0) {
                next = range.first();
                return false;
            }
            partsBySender
                    .computeIfAbsent(span.sender(), _ -> new ArrayList<>())
                    .add(new Withdrawals.Part(range, span.noReceipts()));
        }
        bytes += run.bytes();
        boolean full = ++runs == RUNS_PER_STEP || bytes >= MessageErasure.BYTES_PER_STEP;
        if (full) {
            next = first + run.length();
        }
        return !full;
    }
}
