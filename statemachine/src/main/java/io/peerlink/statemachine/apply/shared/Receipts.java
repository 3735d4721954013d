package io.peerlink.statemachine.apply.shared;

import io.peerlink.state.v1.ReceiptEntry;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;

/** Builds the receipts that appliers append to a sender's inbox. */
public final class Receipts {
    private Receipts() {}

    /** Returns a receipt for a range of messages, stamped with the current entry's time. */
    public static ReceiptEntry of(
            EntryState state, ReceiptKind kind, String peer, String conversation, Interval range) {
        return ReceiptEntry.newBuilder()
                .setKind(kind)
                .setPeer(peer)
                .setConversation(conversation)
                .setFromSequence(range.first())
                .setUpToSequence(range.last())
                .setAtMs(state.clockMs())
                .build();
    }
}
