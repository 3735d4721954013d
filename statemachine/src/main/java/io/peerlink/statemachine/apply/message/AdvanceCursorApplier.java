package io.peerlink.statemachine.apply.message;

import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.UndeliveredRanges;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Advances a peer's inbox cursor: marks the messages as delivered, sends receipts to their senders and releases the inbox rows. A long
 * range is confirmed only in part, and the caller repeats the command for the rest.
 */
public final class AdvanceCursorApplier {
    private final EntryState state;
    private final boolean keepsRows;

    public AdvanceCursorApplier(EntryState state) {
        this(state, false);
    }

    /**
     * @param keepsRows keep the confirmed rows as if the peer had several sessions
     */
    public AdvanceCursorApplier(EntryState state, boolean keepsRows) {
        this.keepsRows = keepsRows;
        this.state = state;
    }

    public Outcome apply(AdvanceCursor command) {
        boolean current = state.entry().reached(Formats.VERSION_0_4);
        Rejection refusal =
                current && command.hasCaller() ? Callers.confirmationRefusal(state, command.getCaller()) : null;
        Outcome outcome = refusal == null ? advance(command, current) : new Outcome.Refused(refusal);
        if (command.getReceiptsOnly()
                && outcome instanceof Outcome.CursorAdvanced
                && state.entry().reached(Formats.VERSION_0_5)) {
            // The shared cursor stops at an entry that this reader cannot see, so the reader needs a position of its
            // own.
            state.inboxes().of(command.getPeer()).confirmReceipts(command.getInboxSequence());
        }
        return outcome;
    }

    /** Drops the receipts and notices up to this sequence, or up to the first pending message. */
    public void expire(String peer, long inboxSequence) {
        advance(
                AdvanceCursor.newBuilder()
                        .setPeer(peer)
                        .setInboxSequence(inboxSequence)
                        .setReceiptsOnly(true)
                        .build(),
                false);
    }

    /** @param keepsRetractions whether a caller that gets only receipts stops at a retraction notice, which it has not seen */
    private Outcome advance(AdvanceCursor command, boolean keepsRetractions) {
        String peer = command.getPeer();
        OpenInbox inbox = state.inboxes().find(peer);
        if (inbox == null) {
            return new Outcome.Refused(Rejection.NOT_REGISTERED);
        }
        long requested = command.getInboxSequence();
        if (Long.compareUnsigned(requested, inbox.head()) > 0) {
            return new Outcome.Refused(Rejection.CURSOR_BEYOND_HEAD);
        }
        if (requested <= inbox.confirmed()) {
            return new Outcome.CursorAdvanced(inbox.confirmed());
        }
        long upTo = Math.min(requested, inbox.confirmed() + entriesMax());
        state.inboxes().seal(inbox);
        if (command.getReceiptsOnly()) {
            upTo = lastBeforePending(inbox, upTo, keepsRetractions);
            state.chargeScan(1);
        }
        state.chargeScan(upTo - inbox.confirmed());
        boolean mayHaveEnded = inbox.mayHaveEnded();
        PassedMessages passed = new PassedMessages(state, peer);
        ConfirmedInboxRows rows = new ConfirmedInboxRows(state, peer, keepsRows);
        inbox.confirm(
                state.transaction(),
                upTo,
                span -> {
                    // Confirming a receipt does not generate another receipt.
                    if (span.hasMessages()) {
                        passed.add(span.getMessages());
                    }
                },
                rows::add);
        rows.finish();
        if (mayHaveEnded) {
            passed.excludeEnded();
        } else {
            passed.includeAll();
        }
        passed.passEndings();
        passed.markDelivered();
        passed.sendReceipts(ReceiptKind.DELIVERED);
        return new Outcome.CursorAdvanced(upTo);
    }

    /** Returns the sequence just before the first pending message, or {@code upTo} if only receipts and ended messages precede it. */
    private long lastBeforePending(OpenInbox inbox, long upTo, boolean keepsRetractions) {
        AtomicLong end = new AtomicLong(upTo);
        InboxRows.walk(state.transaction(), inbox.peer(), inbox.confirmed() + 1, upTo, (at, span) -> {
            if (keepsRetractions && span.getNotice().hasRetraction()) {
                end.set(at - 1);
                return false;
            }
            if (!span.hasMessages()) {
                return true;
            }
            MessageSpan messages = span.getMessages();
            long first = messages.getFirstSequence();
            long last = first + messages.getCount() - 1;
            List<UndeliveredRanges.Ending> endings = UndeliveredRanges.within(
                    state.transaction(), messages.getConversation(), inbox.peer(), first, last, Integer.MAX_VALUE);
            List<Interval> pending = UndeliveredRanges.subtract(first, last, endings);
            if (!pending.isEmpty()) {
                end.set(at + pending.get(0).first() - first - 1);
            }
            return pending.isEmpty();
        });
        return end.get();
    }

    private long entriesMax() {
        return Math.min(
                Outcome.CursorAdvanced.ENTRIES_MAX,
                Math.max(Outcome.CursorAdvanced.ENTRIES_GUARANTEED, state.scanBudgetLeft()));
    }
}
