package io.peerlink.statemachine.apply;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.ScheduledTask;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whom the work of a tick about conversations concerns. Since log format 7 work about very many is done in portions, each of which
 * leaves the rest as due work. Apply thread only; for one tick, in which nobody joins or leaves.
 */
final class RecipientPager {
    /** Memberships looked at at once. */
    private static final int MEMBERSHIPS_MAX = 300;

    /** Rows that they may take; the membership that reaches it is finished. */
    private static final int ROWS_MAX = 1_000;

    private final EntryState state;
    private final RowBudget budget;
    /**
     * Small groups, since work about one mostly comes together: where many have left lately, RocksDB takes long to find that there
     * is nobody else.
     */
    private final Map<String, Participants> known = new TreeMap<>();

    RecipientPager(EntryState state, RowBudget budget) {
        this.state = state;
        this.budget = budget;
    }

    /** Those who have not had their turn. */
    Participants of(ScheduledTask due) {
        if (!state.entry().isOf(7)) {
            return Participants.all(state.transaction(), due.name());
        }
        if (Conversations.isDirect(due.name())) {
            return Participants.some(state.transaction(), due.name(), due.peer(), MEMBERSHIPS_MAX);
        }
        Participants before = due.peer().isEmpty() ? known.get(due.name()) : null;
        if (before != null) {
            return before;
        }
        Participants found = Participants.some(state.transaction(), due.name(), due.peer(), MEMBERSHIPS_MAX);
        budget.charge(found.list().size());
        if (due.peer().isEmpty() && !found.hasMore()) {
            known.put(due.name(), found);
        }
        return found;
    }

    /** Whether a portion that took so many rows ends. */
    boolean isEnough(long rows) {
        return state.entry().isOf(7) && rows >= ROWS_MAX;
    }
}
