package io.peerlink.statemachine.trim;

import io.peerlink.log.v1.ConversationTrim;
import io.peerlink.log.v1.Trim;
import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Optional;

/** Visits the conversations in key order, and adds their due rows to one plan. */
final class HistoryScan {
    /** Sorts after every conversation id, because UTF-8 never uses this byte. */
    private static final byte[] END = {(byte) 0xff};

    private final Rows rows;
    private final RunSelection.Times times;
    private final PlanBudget budget;
    private final Trim.Builder trim;
    private Optional<String> resumeAt = Optional.empty();

    HistoryScan(Rows rows, RunSelection.Times times, PlanBudget budget, Trim.Builder trim) {
        this.rows = rows;
        this.times = times;
        this.budget = budget;
        this.trim = trim;
    }

    /** Returns the conversation at which the next plan must start, or empty after the last one. */
    Optional<String> scan(byte[] from) {
        rows.scan(Tables.CONVERSATIONS, from, END, row -> {
            String conversation = KeyCodec.nameAt(row.key(), 0);
            if (budget.isExhausted() || !visit(conversation, row.value())) {
                resumeAt = Optional.of(conversation);
            }
            return resumeAt.isEmpty();
        });
        return resumeAt;
    }

    /** Returns false if the conversation needs another plan in this pass. */
    private boolean visit(String conversation, ConversationRecord record) {
        FloorRecord stored = rows.get(Tables.FLOORS, KeyCodec.name(conversation));
        FloorRecord before = stored == null ? Floors.initial(record) : stored;
        FloorRecord.Builder floor = before.toBuilder();
        ConversationTrim.Builder changes = ConversationTrim.newBuilder();
        long last = record.getLastSequence();
        boolean finished = new StatePruning(rows, conversation, floor, budget).select(last, changes)
                && new RunSelection(rows, conversation, floor, times, budget).select(last, changes);
        budget.chargeReads(1);

        // A conversation gets no row until it has an old message, so a young cluster logs no Trim.
        FloorRecord after = floor.build();
        if (!before.equals(stored == null ? floor.clearUncheckedSinceMs().build() : after)
                || changes.getRunsCount() + changes.getPeersCount() > 0) {
            trim.addConversations(changes.setConversation(conversation).setFloor(after));
            budget.chargeKeys(1);
        }
        return finished;
    }
}
