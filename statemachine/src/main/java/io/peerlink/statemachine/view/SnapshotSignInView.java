package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.TimelineView.Page;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.SignInLinks;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.Tokens;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads sign-in links and their users. Each call uses its own snapshot. Thread-safe. */
final class SnapshotSignInView implements SignInView {
    private static final int SCANNED_MAX = 10_000;

    private final RocksStore store;

    SnapshotSignInView(RocksStore store) {
        this.store = store;
    }

    @Override
    public Optional<Link> link(String peer, ByteString hash, long nowMs) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(SignInLinks.valid(rows, peer, hash, nowMs))
                    .map(SignInLinks.Stored::view);
        }
    }

    @Override
    public Page<Link> links(String issuer, String peer, ByteString after, int linksMax, long nowMs) {
        byte[] first = peer.isEmpty() ? new byte[0] : KeyCodec.prefix(peer);
        byte[] end = peer.isEmpty() ? KeyCodec.endOfNames() : KeyCodec.endOf(first);
        byte[] next = KeyCodec.after(after.toByteArray());
        try (ReadSnapshot rows = store.snapshot()) {
            return page(
                    rows,
                    Tables.SIGN_IN_LINKS,
                    Arrays.compareUnsigned(next, first) > 0 ? next : first,
                    end,
                    linksMax,
                    row -> Optional.of(SignInLinks.Stored.of(row))
                            .filter(link -> link.isValid(rows, nowMs))
                            .map(SignInLinks.Stored::view)
                            .filter(link -> issuer.isEmpty() || link.issuer().equals(issuer)));
        }
    }

    @Override
    public Page<String> users(String issuer, ByteString after, int usersMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return peers(
                    rows,
                    after,
                    usersMax,
                    peer -> Peers.activeIssuer(peer).equals(issuer)
                            && !peer.getSuspended()
                            && peer.getBackEndOf().isEmpty());
        }
    }

    /** Returns the names of the peers that pass a filter. */
    static Page<String> peers(Rows rows, ByteString after, int peersMax, Predicate<PeerRecord> filter) {
        return page(
                rows,
                Tables.PEERS,
                KeyCodec.after(after.toByteArray()),
                KeyCodec.endOfNames(),
                peersMax,
                row -> Optional.of(row.value()).filter(filter).map(peer -> KeyCodec.nameAt(row.key(), 0)));
    }

    @Override
    public Optional<Outcome.TokenCreated> repeated(String peer, ByteString idempotencyKey, long nowMs) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(Tokens.createdWith(rows, peer, idempotencyKey, nowMs))
                    .filter(first -> first.token().isSignIn());
        }
    }

    static <V extends MessageLite, T> Page<T> page(
            Rows rows, Table<V> table, byte[] from, byte[] end, int max, Function<Row<V>, Optional<T>> select) {
        List<T> entries = new ArrayList<>();
        int[] scanned = {0};
        ByteString[] next = {ByteString.EMPTY};
        if (Arrays.compareUnsigned(from, end) < 0) {
            rows.scan(table, from, end, row -> {
                select.apply(row).ifPresent(entries::add);
                if (entries.size() == max || ++scanned[0] == SCANNED_MAX) {
                    next[0] = ByteString.copyFrom(row.key());
                }
                return next[0].isEmpty();
            });
        }
        return new Page<>(List.copyOf(entries), next[0]);
    }
}
