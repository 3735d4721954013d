package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.state.v1.ChangedMessageRecord;
import io.peerlink.state.v1.ReactionCount;
import io.peerlink.state.v1.ReactionRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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

    /**
     * The result of visiting some of the peers that reacted.
     *
     * @param continueAfter the last peer visited if more may follow; otherwise empty
     * @param rows the cost of the step
     */
    public record Step(String continueAfter, long rows) {}

    /** Returns false if the message has too many other keys. */
    public boolean add(String peer, ReactionKey key) {
        List<String> own = keysOf(transaction, peer, conversation, sequence);
        if (own.stream().anyMatch(key::matches)) {
            return true;
        }
        List<ReactionCount> counts = new ArrayList<>(counts());
        String spelling = counts.stream()
                .map(ReactionCount::getKey)
                .filter(key::matches)
                .findFirst()
                .orElse(null);
        if (spelling == null) {
            if (counts.size() >= KEYS_MAX) {
                return false;
            }
            spelling = key.spelling();
            counts.add(ReactionCount.newBuilder()
                    .setKey(spelling)
                    .setAddedAtMs(state.entry().reached(Formats.VERSION_0_5) ? state.clockMs() : 0)
                    .build());
        }
        List<String> after = Stream.concat(own.stream(), Stream.of(spelling)).toList();
        store(peer, after);
        storeCounts(recounted(counts, own, after));
        return true;
    }

    /** Stores the reactions of a message that has just been imported. It merges equivalent spellings, and skips the peers that fail the test. */
    public void addImported(List<BackEndCommand.ImportedReaction> reactions, Predicate<String> mayReact) {
        Map<String, ReactionCount.Builder> counts = new TreeMap<>();
        List<ReactionCount.Builder> ordered = new ArrayList<>();
        Map<String, List<String>> keysByPeer = new TreeMap<>();
        for (BackEndCommand.ImportedReaction reaction : reactions) {
            ReactionCount.Builder count = counts.computeIfAbsent(ReactionKey.fold(reaction.getKey()), _ -> {
                ordered.add(ReactionCount.newBuilder().setKey(reaction.getKey()).setAddedAtMs(state.clockMs()));
                return ordered.getLast();
            });
            reaction.getPeersList().stream().filter(mayReact).forEach(peer -> {
                List<String> own = keysByPeer.computeIfAbsent(peer, _ -> new ArrayList<>());
                if (!own.contains(count.getKey())) {
                    own.add(count.getKey());
                    count.setCount(count.getCount() + 1);
                }
            });
        }
        if (!keysByPeer.isEmpty()) {
            keysByPeer.forEach(this::store);
            storeCounts(ordered.stream().map(ReactionCount.Builder::build).toList());
        }
    }

    public void remove(String peer, Predicate<String> keys) {
        List<String> own = keysOf(transaction, peer, conversation, sequence);
        List<String> kept = own.stream().filter(keys.negate()).toList();
        if (!kept.equals(own)) {
            store(peer, kept);
            // A retraction clears the counts before ticks delete the peers' rows.
            if (!counts().isEmpty()) {
                storeCounts(recounted(counts(), own, kept));
            }
        }
    }

    /** Removes a key from the reactions of at most {@code peersMax} peers after this name. */
    public Step clear(ReactionKey key, String afterPeer, int peersMax) {
        List<String> spellings = counts().stream()
                .map(ReactionCount::getKey)
                .filter(key::matches)
                .toList();
        return spellings.isEmpty()
                ? new Step("", 1)
                : rewrite(
                        afterPeer,
                        peersMax,
                        own -> own.stream()
                                .filter(stored -> !spellings.contains(stored))
                                .toList());
    }

    /** Like {@link #clear}, but replaces each spelling with the message's first equivalent one. Log format 15 kept them apart. */
    public Step mergeSpellings(String afterPeer, int peersMax) {
        Map<String, String> first = new TreeMap<>();
        counts().forEach(count -> first.putIfAbsent(ReactionKey.fold(count.getKey()), count.getKey()));
        return first.size() == counts().size()
                ? new Step("", 1)
                : rewrite(
                        afterPeer,
                        peersMax,
                        own -> own.stream()
                                .map(stored -> first.getOrDefault(ReactionKey.fold(stored), stored))
                                .distinct()
                                .toList());
    }

    private Step rewrite(String afterPeer, int peersMax, UnaryOperator<List<String>> change) {
        List<ReactionCount> before = counts();
        List<ReactionCount> counts = before;
        List<String> peers = reactors(KeyCodec.after(reactorKey(afterPeer)), peersMax);
        for (String peer : peers) {
            List<String> own = keysOf(transaction, peer, conversation, sequence);
            List<String> changed = change.apply(own);
            if (!changed.equals(own)) {
                store(peer, changed);
                counts = recounted(counts, own, changed);
            }
        }
        if (!counts.equals(before)) {
            storeCounts(counts);
        }
        return new Step(peers.size() == peersMax ? peers.get(peersMax - 1) : "", 4L + 4L * peers.size());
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
        List<String> peers = reactors(reactorKey(fromPeer), peersMax);
        peers.forEach(peer -> store(peer, List.of()));
        return peers;
    }

    private List<ReactionCount> counts() {
        return Revisions.ofMessage(transaction, conversation, sequence).getReactionsList();
    }

    private List<String> reactors(byte[] from, int peersMax) {
        int nameAt = KeyCodec.numbered(conversation, sequence).length;
        return transaction.page(Tables.REACTORS, from, KeyCodec.numbered(conversation, sequence + 1), peersMax).stream()
                .map(row -> KeyCodec.nameAt(row.key(), nameAt))
                .toList();
    }

    private byte[] reactorKey(String peer) {
        return KeyCodec.append(KeyCodec.numbered(conversation, sequence), peer);
    }

    /** Returns the counts after one peer's keys have changed. */
    private static List<ReactionCount> recounted(List<ReactionCount> counts, List<String> before, List<String> after) {
        return counts.stream()
                .map(count -> count.toBuilder()
                        .setCount(count.getCount()
                                + (after.contains(count.getKey()) ? 1 : 0)
                                - (before.contains(count.getKey()) ? 1 : 0))
                        .build())
                .toList();
    }

    private void storeCounts(List<ReactionCount> counts) {
        List<ReactionCount> used =
                counts.stream().filter(count -> count.getCount() > 0).toList();
        new Revisions(state, conversation)
                .changed(sequence, message -> message.clearReactions().addAllReactions(used));
    }

    private void store(String peer, List<String> keys) {
        byte[] own = KeyCodec.numbered(peer, conversation, sequence);
        byte[] reactor = reactorKey(peer);
        state.reportOnce(new Effect.Reacted(peer, conversation));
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
