package io.peerlink.statemachine.view;

import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.IsolationView;
import io.peerlink.statemachine.state.Isolation;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Reads the boundaries of isolated issuers and of guests. Each call uses its own snapshot. Thread-safe. */
final class SnapshotIsolationView implements IsolationView {
    private final RocksStore store;
    private final Set<String> isolated;

    SnapshotIsolationView(RocksStore store, Set<String> isolated) {
        this.store = store;
        this.isolated = isolated;
    }

    @Override
    public boolean hidesPeer(String peer, String viewer) {
        return test(rows -> new Isolation(rows, isolated).hidesPeer(peer, viewer));
    }

    @Override
    public Set<String> withoutProfiles(Collection<String> peers, Collection<String> viewers) {
        Set<String> found = new HashSet<>();
        try (ReadSnapshot rows = store.snapshot()) {
            Isolation isolation = new Isolation(rows, isolated);
            for (String peer : peers) {
                PeerRecord record = Peers.findOrEmpty(rows, peer);
                viewers.stream()
                        .filter(viewer -> !viewer.equals(peer))
                        .filter(viewer -> record.getErased()
                                || (record.getBlocked() > 0
                                        && rows.get(Tables.BLOCKS, KeyCodec.names(peer, viewer)) != null)
                                || isolation.hidesPeer(peer, viewer))
                        .forEach(found::add);
            }
        }
        return found;
    }

    @Override
    public boolean hidesGroup(String group, String viewer) {
        return test(rows -> new Isolation(rows, isolated).hidesGroup(group, viewer));
    }

    /** See {@link Isolation#hides}. */
    boolean hides(String name, String viewer) {
        return test(rows -> new Isolation(rows, isolated).hides(name, viewer));
    }

    private boolean test(Predicate<Rows> hidden) {
        try (ReadSnapshot rows = store.snapshot()) {
            return hidden.test(rows);
        }
    }
}
