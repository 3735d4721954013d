package io.peerlink.statemachine.view;

import io.peerlink.state.v1.CursorRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.StateView.Credential;
import io.peerlink.statemachine.StateView.PeerFilter;
import io.peerlink.statemachine.StateView.PeerPage;
import io.peerlink.statemachine.StateView.PeerView;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads one page of the registered peers. An instance serves one call. */
final class PeerListReader {
    private static final int SCANNED_PEERS_MAX = 10_000;
    private static final int ENTRIES_PER_PEER_MAX = 1_000;

    /** Bounds the inbox entries that one page examines for peers that the filter then omits. */
    private static final int OMITTED_ENTRIES_MAX = 100_000;

    private final ReadSnapshot rows;
    private final PeerFilter filter;
    private final int peersMax;
    private final List<PeerView> peers = new ArrayList<>();
    private int scanned;
    private long omittedEntries;
    private String last = "";
    private boolean more;

    PeerListReader(ReadSnapshot rows, PeerFilter filter, int peersMax) {
        this.rows = rows;
        this.filter = filter;
        this.peersMax = peersMax;
    }

    PeerPage read(String afterPeer) {
        byte[] from = afterPeer.compareTo(filter.prefix()) < 0
                ? KeyCodec.name(filter.prefix())
                : KeyCodec.after(KeyCodec.name(afterPeer));
        rows.scan(Tables.PEERS, from, KeyCodec.endOfNames(), row -> visit(KeyCodec.nameAt(row.key(), 0), row.value()));
        return new PeerPage(List.copyOf(peers), more ? last : "");
    }

    private boolean visit(String name, PeerRecord peer) {
        if (!name.startsWith(filter.prefix())) {
            return false;
        }
        if (peers.size() == peersMax || scanned == SCANNED_PEERS_MAX || omittedEntries >= OMITTED_ENTRIES_MAX) {
            more = true;
            return false;
        }
        scanned++;
        last = name;
        if (!peer.getErased() && filter.name().test(name)) {
            add(name, peer);
        }
        return true;
    }

    private void add(String name, PeerRecord peer) {
        CursorRecord cursor = rows.get(Tables.CURSORS, KeyCodec.name(name));
        long entries = cursor == null ? 0 : cursor.getHead() - cursor.getConfirmed();
        long backlog = entries == 0
                ? 0
                : new PendingReader(rows, name)
                        .read(Optional.empty(), 0, ENTRIES_PER_PEER_MAX)
                        .count();
        boolean capped = entries > ENTRIES_PER_PEER_MAX;
        if (filter.backlogOnly() && backlog == 0 && !capped) {
            omittedEntries += entries;
            return;
        }
        peers.add(new PeerView(
                name,
                peer.getCreatedAtMs(),
                credential(peer),
                peer.getIssuer(),
                !peer.getUnlock().isEmpty(),
                peer.getSuspended(),
                backlog,
                capped));
    }

    private static Credential credential(PeerRecord peer) {
        if (!peer.getIssuer().isEmpty()) {
            return Credential.ISSUER;
        }
        return peer.getPublicKey().isEmpty() && peer.getLockedKey().isEmpty() ? Credential.TOKEN : Credential.KEY;
    }
}
