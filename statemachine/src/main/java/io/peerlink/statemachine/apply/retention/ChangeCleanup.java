package io.peerlink.statemachine.apply.retention;

import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Reactions;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredMessage;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import java.util.List;

/** Deletes the reactions of retracted messages, and all rows about the changes of deleted ones. */
public final class ChangeCleanup {
    private static final int PEERS_PER_STEP = 100;

    private final EntryState state;
    private final RowBudget budget;

    public ChangeCleanup(EntryState state, RowBudget budget) {
        this.state = state;
        this.budget = budget;
    }

    /** Takes one step on the first changed message of the task's range, and schedules the rest. */
    public void resume(DueTask due) {
        String conversation = due.name();
        Row<ChangedMessageRecord> row = due.number() > due.upTo()
                ? null
                : state.transaction()
                        .ceiling(
                                Tables.CHANGED_MESSAGES,
                                KeyCodec.numbered(conversation, due.number()),
                                KeyCodec.numbered(conversation, due.upTo() + 1));
        if (row == null) {
            return;
        }
        long sequence = row.lastNumber();
        StoredMessage message = state.messages().find(conversation, sequence);
        budget.charge(4L + (message == null ? 0 : message.cost()));
        if (message == null || message.isRetracted()) {
            List<String> peers = new Reactions(state, conversation, sequence)
                    .discard(sequence == due.number() ? due.peer() : "", PEERS_PER_STEP);
            budget.charge(3L * peers.size());
            if (peers.size() == PEERS_PER_STEP) {
                continueAt(due, sequence, peers.get(PEERS_PER_STEP - 1));
                return;
            }
        }
        if (message == null) {
            new Revisions(state, conversation).forget(sequence, row.value());
        }
        continueAt(due, sequence + 1, "");
    }

    private void continueAt(DueTask due, long sequence, String peer) {
        state.taskQueue().put(due.rest(sequence, due.upTo()).after(peer, due.upTo()));
    }
}
