package io.peerlink.statemachine.apply.retention;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Participants;
import java.util.Map;
import java.util.TreeMap;

/**
 * Pages through the recipients that a scheduled task must visit.
 *
 * <p>A task for a large group handles one page and schedules a follow-up task for the rest. An instance serves one
 * tick, during which no peer joins or leaves. Apply thread only.
 */
public final class RecipientPager {
    /** The maximum number of memberships per page. */
    private static final int MEMBERSHIPS_MAX = 300;

    /** The row budget of one page. The membership that reaches it is still completed. */
    private static final int ROWS_MAX = 1_000;

    private final EntryState state;
    private final RowBudget budget;
    /**
     * Caches the participants of groups that fit on one page. Tasks for the same group tend to be adjacent, and the scan is slow if many
     * members have left recently, because RocksDB must skip their tombstones.
     */
    private final Map<String, Participants> known = new TreeMap<>();

    public RecipientPager(EntryState state, RowBudget budget) {
        this.state = state;
        this.budget = budget;
    }

    /** Returns the next page of participants that the task has not visited. */
    Participants of(DueTask task) {

        if (Conversations.isDirect(task.name())) {
            return Participants.page(state.transaction(), task.name(), task.peer(), MEMBERSHIPS_MAX);
        }
        Participants before = task.peer().isEmpty() ? known.get(task.name()) : null;
        if (before != null) {
            return before;
        }
        Participants found = Participants.page(state.transaction(), task.name(), task.peer(), MEMBERSHIPS_MAX);
        budget.charge(found.list().size());
        if (task.peer().isEmpty() && !found.hasMore()) {
            known.put(task.name(), found);
        }
        return found;
    }

    /** Returns true if a page that has cost this many rows must end. */
    boolean isPageFull(long rows) {
        return rows >= ROWS_MAX;
    }
}
