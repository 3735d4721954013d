package io.peerlink.statemachine.apply.retention;

import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.apply.message.AdvanceCursorApplier;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.OpenInbox;
import java.time.Duration;

/**
 * Drops receipts that a peer has left unconfirmed for longer than the retention time.
 *
 * <p>An inbox has one cursor, so this class confirms on the peer's behalf, as a session that receives only receipts would. It stops at the
 * first pending message; the receipts after that message remain until it is confirmed or expires. Each peer has at most one task, which
 * reschedules itself while the inbox is not empty.
 */
public final class ReceiptExpiry {
    /** The maximum number of inbox entries that one task confirms. A cursor command always advances at least this far. */
    private static final int ENTRIES_MAX = Outcome.CursorAdvanced.ENTRIES_GUARANTEED;

    private static final long BLOCKED_RETRY_MS_MAX = Duration.ofHours(1).toMillis();

    private final EntryState state;
    private final RowBudget budget;
    /** Receipts from this time or earlier have expired. */
    private final long cutoffMs;

    /** The time of the first receipt that has not expired; 0 if the scan found none. */
    private long nextReceiptMs;

    private long lastExpired;

    public ReceiptExpiry(EntryState state, RowBudget budget, long cutoffMs) {
        this.state = state;
        this.budget = budget;
        this.cutoffMs = cutoffMs;
    }

    public void expire(DueTask task) {
        OpenInbox inbox = state.inboxes().of(task.name());
        state.inboxes().seal(inbox);
        long before = inbox.confirmed();
        scan(inbox, Math.min(inbox.head(), before + ENTRIES_MAX));
        new AdvanceCursorApplier(state).expire(inbox.peer(), lastExpired);
        budget.charge(lastExpired - before);
        if (inbox.confirmed() == inbox.head()) {
            inbox.receiptExpiryFinished();
            return;
        }
        boolean blocked = inbox.confirmed() < lastExpired;
        long nextMs = blocked
                ? Math.min(state.clockMs(), cutoffMs + BLOCKED_RETRY_MS_MAX)
                : Math.max(nextReceiptMs, cutoffMs);
        state.taskQueue().put(new DueTask(task.type(), nextMs, task.name(), 0));
    }

    /** Finds the last entry up to {@code last} that precedes every receipt that has not expired. */
    private void scan(OpenInbox inbox, long last) {
        lastExpired = last;
        nextReceiptMs = 0;
        if (last > inbox.confirmed()) {
            InboxRows.walk(state.transaction(), inbox.peer(), inbox.confirmed() + 1, last, (sequence, span) -> {
                if (!span.hasMessages() && InboxRows.atMs(span) > cutoffMs) {
                    lastExpired = sequence - 1;
                    nextReceiptMs = InboxRows.atMs(span);
                }
                return nextReceiptMs == 0;
            });
        }
    }
}
