package io.peerlink.statemachine.apply.message;

import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.EndDelivery;
import io.peerlink.state.v1.InboxSpan;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.ReceiptEntry;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.OpenInbox;
import io.peerlink.statemachine.state.UndeliveredRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Ends one message ahead of the recipient's cursor: a rejected message as FAILED, or a reply as DELIVERED. */
public final class EndDeliveryApplier {
    private final EntryState state;

    public EndDeliveryApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult apply(String peer, EndDelivery request) {
        OpenInbox inbox = state.inboxes().of(peer);
        long sequence = request.getInboxSequence();
        if (Long.compareUnsigned(sequence, inbox.head()) > 0) {
            return new RequestResult.Refused(Rejection.CURSOR_BEYOND_HEAD);
        }
        if (sequence <= inbox.confirmed()) {
            return request.getFailed()
                    ? new RequestResult.Refused(Rejection.ALREADY_ACKNOWLEDGED)
                    : new RequestResult.Done(peer, state.clockMs());
        }
        state.inboxes().seal(inbox);
        List<InboxSpan> entry = new ArrayList<>(1);
        InboxRows.walk(state.transaction(), peer, sequence, sequence, (at, span) -> entry.add(span));
        if (!entry.get(0).hasMessages()) {
            return new RequestResult.Refused(Rejection.BAD_REQUEST);
        }
        MessageSpan message = entry.get(0).getMessages();
        if (UndeliveredRanges.covering(state.transaction(), message.getConversation(), peer, message.getFirstSequence())
                == null) {
            end(peer, message, request);
        }
        if (!request.getFailed()) {
            passEnded(inbox);
        }
        return new RequestResult.Done(peer, state.clockMs());
    }

    private void end(String peer, MessageSpan message, EndDelivery request) {
        String conversation = message.getConversation();
        Interval range = new Interval(message.getFirstSequence(), message.getFirstSequence());
        ReceiptKind kind = request.getFailed() ? ReceiptKind.FAILED : ReceiptKind.DELIVERED;
        ReceiptEntry.Builder receipt = Receipts.of(state, kind, peer, conversation, range).toBuilder();
        if (request.getFailed()) {
            receipt.getFailureBuilder()
                    .setReason(FailureReasons.storable(state, message.getSender(), request.getReason()))
                    .setAttempts(request.getAttempts());
            UndeliveredRanges.putFailure(
                    state.transaction(), conversation, peer, range.first(), receipt.getFailure(), state.clockMs());
            state.replies().answered(conversation, range);
        } else {
            UndeliveredRanges.put(state.transaction(), conversation, peer, range, kind, state.clockMs());
        }
        state.inboxes().messagesEnded(peer);
        if (!message.getNoReceipts()) {
            state.inboxes().of(message.getSender()).appendReceipt(receipt.build());
            FailureReasons.receiptAdded(
                    state, message.getSender(), peer, receipt.getFailure().getReason());
        }
    }

    /**
     * Advances the cursor past leading messages that have ended. Otherwise replies would fill the inbox of a peer that never subscribes.
     */
    private void passEnded(OpenInbox inbox) {
        AtomicLong upTo =
                new AtomicLong(Math.min(inbox.head(), inbox.confirmed() + Outcome.CursorAdvanced.ENTRIES_GUARANTEED));
        state.inboxes().seal(inbox);
        InboxRows.walk(state.transaction(), inbox.peer(), inbox.confirmed() + 1, upTo.get(), (at, span) -> {
            boolean ended = span.hasMessages()
                    && UndeliveredRanges.covering(
                                    state.transaction(),
                                    span.getMessages().getConversation(),
                                    inbox.peer(),
                                    span.getMessages().getFirstSequence())
                            != null;
            if (!ended) {
                upTo.set(at - 1);
            }
            return ended;
        });
        // The rows stay for a while, because a subscription that has not read them yet would report a gap.
        new AdvanceCursorApplier(state, true)
                .apply(AdvanceCursor.newBuilder()
                        .setPeer(inbox.peer())
                        .setInboxSequence(upTo.get())
                        .setReceiptsOnly(true)
                        .build());
    }
}
