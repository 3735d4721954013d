package io.peerlink.statemachine.apply;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.ScheduledTask;
import java.util.Map;
import java.util.TreeMap;

/**
 * Pages through the recipients that a scheduled task must visit.
 *
 * <p>A task for a large group handles one page and schedules a follow-up task for the rest. An instance serves one
 * tick, during which no peer joins or leaves. Apply thread only.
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
    Participants of(ScheduledTask task) {

        if (Conversations.isDirect(task.name())) {
            return Participants.some(state.transaction(), task.name(), task.peer(), MEMBERSHIPS_MAX);
        }
        Participants before = task.peer().isEmpty() ? known.get(task.name()) : null;
        if (before != null) {
            return before;
        }
        Participants found = Participants.some(state.transaction(), task.name(), task.peer(), MEMBERSHIPS_MAX);
        budget.charge(found.list().size());
        if (task.peer().isEmpty() && !found.hasMore()) {
            known.put(task.name(), found);
        }
        return found;
    }

    /** Whether a portion that took so many rows ends. */
    boolean isPageFull(long rows) {
        return rows >= ROWS_MAX;
    }
}
