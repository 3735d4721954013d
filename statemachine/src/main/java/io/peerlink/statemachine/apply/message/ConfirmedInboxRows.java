package io.peerlink.statemachine.apply.message;

import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.WebhookRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.time.Duration;

/**
 * The inbox rows that one confirmation leaves below the cursor.
 *
 * <p>They are deleted at once, unless a slower session, a polling client, a push, a mail or a webhook that waits for READ may still need them. A later
 * tick then deletes them. Apply thread only.
 */
public final class ConfirmedInboxRows {
    /** The maximum time for which confirmed rows are kept. Part of the log format. */
    public static final long RETENTION_MS_MAX = Duration.ofHours(24).toMillis();

    /** How long a client that polled may return with its cursor. Part of the log format. */
    private static final long POLLER_MS = Duration.ofDays(30).toMillis();

    private final EntryState state;
    private final String peer;
    private final boolean kept;
    private long firstKey;
    private long lastKey;

    ConfirmedInboxRows(EntryState state, String peer, boolean alwaysKept) {
        this.state = state;
        this.peer = peer;
        this.kept = state.entry().supports(Formats.SESSION_DELIVERY)
                && (alwaysKept || state.sessions().sharesInbox(peer) || hasOtherReader(state, peer));
    }

    private static boolean hasOtherReader(EntryState state, String peer) {
        PeerRecord record =
                state.entry().reached(Formats.VERSION_0_4) ? state.peers().findActive(peer) : null;
        return record != null
                && ((record.getPolledAtMs() > 0 && state.clockMs() - record.getPolledAtMs() < POLLER_MS)
                        || record.getHasContact()
                        || waitsForRead(state, peer)
                        || (!record.getIssuer().isEmpty()
                                && waitsForRead(state, WebhookView.owner(peer, record.getIssuer()))));
    }

    private static boolean waitsForRead(EntryState state, String owner) {
        WebhookRecord webhook = state.webhooks().find(owner);
        return webhook != null && webhook.getUntilRead();
    }

    /** Deletes or retains the row that starts at this inbox sequence. Rows must be added in ascending order. */
    void add(long rowKey) {
        if (kept) {
            firstKey = firstKey == 0 ? rowKey : firstKey;
            lastKey = rowKey;
        } else {
            state.transaction().delete(Tables.INBOX, KeyCodec.numbered(peer, rowKey));
        }
    }

    /** Schedules the deletion of the rows that are kept. */
    void finish() {
        if (firstKey != 0) {
            state.taskQueue()
                    .put(new DueTask(DueTask.Type.CONFIRMED_INBOX, state.clockMs(), peer, firstKey, lastKey, ""));
        }
    }

    /** Deletes the rows that {@link #finish} scheduled. */
    public static void delete(Transaction transaction, DueTask due, RowBudget budget) {
        byte[] first = KeyCodec.numbered(due.name(), due.number());
        if (due.number() == due.upTo()) {
            transaction.delete(Tables.INBOX, first);
            return;
        }
        transaction.scan(Tables.INBOX, first, KeyCodec.numbered(due.name(), due.upTo() + 1), row -> {
            transaction.delete(Tables.INBOX, row.key());
            budget.chargeFor(row.value());
            return true;
        });
    }
}
