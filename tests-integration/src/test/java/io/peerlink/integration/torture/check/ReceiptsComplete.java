package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.check.ReceiptLane.Heard;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import java.util.BitSet;
import java.util.List;

/** I11: after quiescence, every sender has a receipt for each message that was received, or marked read within the retention. */
final class ReceiptsComplete extends Invariant {
    private boolean settled;

    ReceiptsComplete() {
        super("I11 receipts complete", Column.UNTRUTHFUL);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        settled |= event.kind() == Kind.QUIET;
    }

    /** The receipts that a sender got from one recipient. */
    private static final class Reported {
        private final BitSet delivered = new BitSet();
        private final BitSet read = new BitSet();
    }

    @Override
    void atEnd(Ledger ledger) {
        if (!settled) {
            return;
        }
        LongIndex<Reported> told = new LongIndex<>();
        for (ReceiptLane lane : ledger.receiptLanes()) {
            Reported here = told.computeIfAbsent(key(lane.sender, lane.recipient, lane.conversation), Reported::new);
            List<Sent> own = ledger.own(lane.sender, lane.conversation);
            lane.receipts.forEach(receipt -> note(here, own, receipt));
        }
        for (Lane lane : ledger.lanes()) {
            check(ledger, lane, told);
        }
    }

    private static long key(int sender, int recipient, int conversation) {
        return Ledger.pair((sender << 16) | (recipient & 0xffff), conversation);
    }

    private static void note(Reported here, List<Sent> own, Heard receipt) {
        int from = Ledger.firstFrom(own, receipt.from());
        int to = Math.max(from, Ledger.firstFrom(own, receipt.upTo() + 1));
        switch (receipt.kind()) {
            case DELIVERED -> here.delivered.set(from, to);
            case READ -> here.read.set(from, to);
            case LEFT, EXPIRED, FAILED, CANCELLED -> {
                here.delivered.set(from, to);
                here.read.set(from, to);
            }
        }
    }

    private void check(Ledger ledger, Lane lane, LongIndex<Reported> told) {
        Reported nothing = new Reported();
        for (long place = 1; place <= lane.highest(); place++) {
            Sent message = lane.presentedAt(place) == 0 ? null : ledger.at(lane.conversation, place);
            if (message == null) {
                continue;
            }
            Reported found = told.get(key(message.sender, lane.receiver, lane.conversation));
            Reported here = found == null ? nothing : found;
            int index = Ledger.firstFrom(ledger.own(message.sender, lane.conversation), place);
            if (!here.delivered.get(index)) {
                violated(() ->
                        "the sender of " + message + " does not know that " + Names.peer(lane.receiver) + " has it");
            } else if (place <= lane.acceptedMarks.before(ledger.keptUntil(message))
                    && message.sender != lane.receiver
                    && !here.read.get(index)) {
                violated(() ->
                        "the sender of " + message + " does not know that " + Names.peer(lane.receiver) + " read it");
            }
        }
    }
}
