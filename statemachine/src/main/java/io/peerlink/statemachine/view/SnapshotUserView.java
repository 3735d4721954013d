package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.UserView;
import io.peerlink.statemachine.state.Guests;
import io.peerlink.statemachine.state.NameSecrets;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.util.List;

/** Reads the users of issuers. Each call uses its own snapshot. Thread-safe. */
final class SnapshotUserView implements UserView {
    private final RocksStore store;

    SnapshotUserView(RocksStore store) {
        this.store = store;
    }

    @Override
    public List<ByteString> nameSecrets(String issuer) {
        try (ReadSnapshot rows = store.snapshot()) {
            return NameSecrets.of(rows, issuer);
        }
    }

    @Override
    public SignInView.Page<String> all(String issuer, ByteString after, int usersMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return SnapshotSignInView.peers(
                    rows, after, usersMax, peer -> peer.getIssuer().equals(issuer));
        }
    }

    @Override
    public Settings settings(String peer) {
        try (ReadSnapshot rows = store.snapshot()) {
            PeerRecord record = Peers.findOrEmpty(rows, peer);
            return new Settings(Guests.isGuest(rows, peer), record.getPresenceHidden(), record.getStaysUnlisted());
        }
    }
}
