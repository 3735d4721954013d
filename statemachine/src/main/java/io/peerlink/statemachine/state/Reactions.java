package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.state.v1.ReactionCount;
import io.peerlink.state.v1.ReactionRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;

/** The reactions to one message: a count per key, and each peer's keys. Apply thread only. */
public final class Reactions {
    private static final int KEYS_MAX = 20;

    private final EntryState state;
    private final Transaction transaction;
    private final String conversation;
    private final long sequence;

    public Reactions(EntryState state, String conversation, long sequence) {
        this.state = state;
        this.transaction = state.transaction();
        this.conversation = conversation;
        this.sequence = sequence;
    }

    public static List<String> keysOf(Rows rows, String peer, String conversation, long sequence) {
        ReactionRecord own = rows.get(Tables.REACTIONS, KeyCodec.numbered(peer, conversation, sequence));
        return own == null ? List.of() : own.getKeysList();
    }

    /** Returns false if the message has too many other keys. */
    public boolean add(String peer, String key) {
        List<String> own = new ArrayList<>(keysOf(transaction, peer, conversation, sequence));
        if (own.contains(key)) {
            return true;
        }
        List<ReactionCount> counts = new ArrayList<>(counts());
        if (counts.stream().noneMatch(count -> count.getKey().equals(key))) {
            if (counts.size() >= KEYS_MAX) {
                return false;
            }
            counts.add(ReactionCount.newBuilder().setKey(key).build());
        }
        own.add(key);
        store(peer, own);
        recount(counts, List.of(key), 1);
        return true;
    }

    public void remove(String peer, List<String> keys) {
        List<String> own = keysOf(transaction, peer, conversation, sequence);
        List<String> removed = own.stream().filter(keys::contains).toList();
        if (!removed.isEmpty()) {
            store(peer, own.stream().filter(key -> !keys.contains(key)).toList());
            // A retraction clears the counts before ticks delete the peers' rows.
            if (!counts().isEmpty()) {
                recount(counts(), removed, -1);
            }
        }
    }

    /** Deletes the counts, and the rows of at most {@code peersMax} peers from this name on. Returns their names. */
    public List<String> discard(String fromPeer, int peersMax) {
        byte[] prefix = KeyCodec.numbered(conversation, sequence);
        ChangedMessageRecord message = Revisions.ofMessage(transaction, conversation, sequence);
        if (message.getReactionsCount() > 0) {
            transaction.put(
                    Tables.CHANGED_MESSAGES,
                    prefix,
                    message.toBuilder().clearReactions().build());
        }
        List<String> peers = transaction
                .page(
                        Tables.REACTORS,
                        KeyCodec.append(prefix, fromPeer),
                        KeyCodec.numbered(conversation, sequence + 1),
                        peersMax)
                .stream()
                .map(row -> KeyCodec.nameAt(row.key(), prefix.length))
                .toList();
        peers.forEach(peer -> store(peer, List.of()));
        return peers;
    }

    private List<ReactionCount> counts() {
        return Revisions.ofMessage(transaction, conversation, sequence).getReactionsList();
    }

    private void recount(List<ReactionCount> counts, List<String> keys, int by) {
        List<ReactionCount> after = counts.stream()
                .map(count -> keys.contains(count.getKey())
                        ? count.toBuilder().setCount(count.getCount() + by).build()
                        : count)
                .filter(count -> count.getCount() > 0)
                .toList();
        new Revisions(state, conversation)
                .changed(sequence, message -> message.clearReactions().addAllReactions(after));
    }

    private void store(String peer, List<String> keys) {
        byte[] own = KeyCodec.numbered(peer, conversation, sequence);
        byte[] reactor = KeyCodec.append(KeyCodec.numbered(conversation, sequence), peer);
        if (keys.isEmpty()) {
            transaction.delete(Tables.REACTIONS, own);
            transaction.delete(Tables.REACTORS, reactor);
        } else {
            transaction.put(
                    Tables.REACTIONS,
                    own,
                    ReactionRecord.newBuilder().addAllKeys(keys).build());
            transaction.put(Tables.REACTORS, reactor, Empty.getDefaultInstance());
        }
    }
}
