package io.peerlink.statemachine.apply.retention;

import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Expires the messages of one run whose time to live has passed, for every recipient that has not confirmed them. */
public final class MessageExpiry {
    /** Scanning this many spans costs about as much as reading one row. */
    private static final int SPANS_PER_ROW = 50;

    private final EntryState state;
    private final RecipientPager recipients;
    private final RowBudget budget;
    /** The run of the previous task. It is cached because it may be large, and consecutive tasks often refer to the same run. */
    private @Nullable StoredRun latest;

    private byte[] latestKey = new byte[0];

    public MessageExpiry(EntryState state, RecipientPager recipients, RowBudget budget) {
        this.state = state;
        this.recipients = recipients;
        this.budget = budget;
    }

    public void expire(DueTask due) {
        StoredRun run = run(due);
        if (run == null) {
            // The run was trimmed, so it was already final for every recipient.
            return;
        }
        long upToMs = Math.max(due.timeMs(), Math.min(due.upTo(), state.clockMs()));
        if (due.upTo() == DueTask.UNBOUNDED) {
            run.expiryAfter(upToMs)
                    .ifPresent(next -> state.taskQueue()
                            .put(new DueTask(
                                    DueTask.Type.EXPIRY, next, due.name(), due.number(), DueTask.UNBOUNDED, "")));
        }
        ExpiringMessages messages = new ExpiringMessages(due, run, upToMs);
        Interval whole = new Interval(due.number(), due.number() + run.length() - 1);
        Participants participants = recipients.of(due);
        String done = due.peer();
        long rows = 0;
        for (Participant participant : participants.list()) {
            Interval part = participant.membership().clip(whole.first(), whole.last());
            rows += part.isEmpty() ? 0 : expire(messages, due.name(), participant.peer(), part);
            done = participant.position();
            if (recipients.isPageFull(rows)) {
                break;
            }
        }
        if (participants.hasMoreAfter(done)) {
            state.taskQueue().put(due.after(done, upToMs));
        }
        budget.charge(rows + run.spanCount() / SPANS_PER_ROW);
    }

    private @Nullable StoredRun run(DueTask due) {
        byte[] key = KeyCodec.numbered(due.name(), due.number());
        if (!Arrays.equals(key, latestKey)) {
            var row = state.transaction().get(Tables.MESSAGES, key);
            latestKey = key;
            latest = row == null ? null : new StoredRun(row);
            if (row != null) {
                budget.chargeFor(row);
            }
        }
        return latest;
    }

    /** Expires the messages for one recipient, and returns the cost in rows. */
    private long expire(ExpiringMessages messages, String conversation, String peer, Interval membership) {
        long delivered = Marks.DELIVERED.watermark(state.transaction(), conversation, peer);
        Interval unconfirmed = membership.clip(delivered + 1, Interval.OPEN);
        ExpiringMessages.Ended ended = messages.endedFor(peer, unconfirmed, state.transaction());
        for (Interval range : ended.ranges()) {
            UndeliveredRanges.put(state.transaction(), conversation, peer, range, ReceiptKind.EXPIRED, state.clockMs());
            state.replies().expired(conversation, range);
        }
        if (!ended.ranges().isEmpty()) {
            state.inboxes().messagesEnded(peer);
        }
        ended.receiptsBySender()
                .forEach((sender, receiptsBySender) -> receiptsBySender
                        .ranges()
                        .forEach(range -> state.inboxes()
                                .of(sender)
                                .appendReceipt(Receipts.of(state, ReceiptKind.EXPIRED, peer, conversation, range))));
        return 1 + ended.rows();
    }
}
