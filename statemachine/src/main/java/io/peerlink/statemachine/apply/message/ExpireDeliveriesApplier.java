package io.peerlink.statemachine.apply.message;

import io.peerlink.log.v1.ExpireDeliveries;
import io.peerlink.log.v1.InboxRange;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.OpenInbox;

/**
 * Ends messages that their recipient skipped because their time to live had passed.
 *
 * <p>A tick would end them too, but up to a tick interval later. Until then the recipient could not move its cursor past them without
 * making them DELIVERED.
 */
public final class ExpireDeliveriesApplier {
    private final EntryState state;

    public ExpireDeliveriesApplier(EntryState state) {
        this.state = state;
    }

    public RequestResult apply(String peer, ExpireDeliveries request) {
        if (!state.entry().supports(Formats.SESSION_DELIVERY)) {
            return new RequestResult.Refused(Rejection.BAD_REQUEST);
        }
        OpenInbox inbox = state.inboxes().of(peer);
        long entries = 0;
        for (InboxRange range : request.getRangesList()) {
            if (Long.compareUnsigned(range.getLast(), inbox.head()) > 0) {
                return new RequestResult.Refused(Rejection.CURSOR_BEYOND_HEAD);
            }
            entries += Math.max(0, range.getLast() - firstUnconfirmed(inbox, range) + 1);
        }
        if (entries > state.scanBudgetLeft()) {
            return new RequestResult.Refused(Rejection.RATE_LIMITED);
        }
        state.chargeScan(entries);
        state.inboxes().seal(inbox);
        request.getRangesList().forEach(range -> expire(peer, firstUnconfirmed(inbox, range), range.getLast()));
        return new RequestResult.Done(peer, state.clockMs());
    }

    private static long firstUnconfirmed(OpenInbox inbox, InboxRange range) {
        return Math.max(range.getFirst(), inbox.confirmed() + 1);
    }

    private void expire(String peer, long first, long last) {
        PassedMessages skipped = new PassedMessages(state, peer);
        InboxRows.walk(state.transaction(), peer, first, last, (at, span) -> {
            if (span.hasMessages()) {
                skipped.add(span.getMessages());
            }
            return true;
        });
        skipped.excludeEnded();
        skipped.endAs(ReceiptKind.EXPIRED);
        skipped.sendReceipts(ReceiptKind.EXPIRED);
    }
}
