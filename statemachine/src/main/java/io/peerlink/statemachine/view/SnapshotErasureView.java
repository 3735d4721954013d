package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.ErasurePhase;
import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.PurgeRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.ErasureView;
import io.peerlink.statemachine.ErasureView.ErasureState;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.Purges;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.Tokens;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.Optional;

/** Reads erasures and purges. Each call uses its own snapshot. Thread-safe. */
final class SnapshotErasureView implements ErasureView {
    private final RocksStore store;

    SnapshotErasureView(RocksStore store) {
        this.store = store;
    }

    @Override
    public Optional<StateView.RecipientView> erasedRecipient(String sender, String conversation, long sequence) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Conversations.otherSide(conversation, sender)
                    .filter(peer -> sequence > 0 && rows.get(Tables.ERASURES, KeyCodec.name(peer)) != null)
                    .map(peer -> StatusReader.recipient(rows, conversation, sequence, peer, 0))
                    .filter(recipient -> recipient.state() != StateView.RecipientState.SENT)
                    // Below the floor, an ending may have been pruned, and the watermark alone would claim a delivery.
                    .filter(recipient ->
                            recipient.deliveredAtMs() == 0 || sequence >= Floors.of(rows, conversation, 1));
        }
    }

    @Override
    public Optional<Erasure> erasure(String peer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(rows.get(Tables.ERASURES, KeyCodec.name(peer)))
                    .map(record ->
                            new Erasure(state(rows, record), record.getRequestedAtMs(), record.getDeletedAtMs()));
        }
    }

    @Override
    public boolean endedSignIn(String peer, ByteString hash) {
        try (ReadSnapshot rows = store.snapshot()) {
            ErasureRecord erasure = rows.get(Tables.ERASURES, KeyCodec.name(peer));
            return erasure != null && erasure.getSignInsList().contains(Tokens.id(hash));
        }
    }

    private static ErasureState state(Rows rows, ErasureRecord erasure) {
        if (erasure.getPhase() != ErasurePhase.ERASING_DONE) {
            return ErasureState.HIDDEN;
        }
        return Purges.read(rows).getCompletedIndex() > erasure.getDeletedIndex()
                ? ErasureState.PURGED
                : ErasureState.DELETED;
    }

    @Override
    public Purge purge() {
        try (ReadSnapshot rows = store.snapshot()) {
            PurgeRecord purge = Purges.read(rows);
            return new Purge(
                    purge.getRequestedIndex() > purge.getCompletedIndex() ? purge.getRequestedIndex() : 0,
                    purge.getPendingSinceMs());
        }
    }
}
