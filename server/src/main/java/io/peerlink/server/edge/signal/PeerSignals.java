package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.BlockList;
import io.peerlink.protocol.v1.CountsChanged;
import io.peerlink.protocol.v1.PeerName;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Signals new display names, block lists and lower unread counts, once per sweep. One thread may add while another publishes. */
final class PeerSignals {
    private static final int BLOCKED_MAX = 1_000;
    /** Further names are not signalled. They arrive with messages, or with a read. */
    private static final int RENAMED_MAX = 10_000;
    /** Each name is checked against every listener. A sweep ends after this many checks. */
    private static final int CHECKS_PER_SWEEP = 10_000;

    private static final SharedFrame COUNTS_CHANGED = Watcher.frame(Signal.newBuilder()
            .setCountsChanged(CountsChanged.getDefaultInstance())
            .build());

    private final Set<String> isolated;
    private final Set<Effect.Renamed> renamed = ConcurrentHashMap.newKeySet();
    /** The changed blocks of listeners, which hide or show the blocker's name. */
    private final Set<Effect.BlockChanged> concealed = ConcurrentHashMap.newKeySet();

    private final Set<String> blockers = ConcurrentHashMap.newKeySet();
    private final Set<String> recounted = ConcurrentHashMap.newKeySet();

    PeerSignals(Set<String> isolated) {
        this.isolated = isolated;
    }

    static Signal blocks(StateView view, String peer) {
        return Signal.newBuilder()
                .setBlocks(BlockList.newBuilder().addAllPeers(view.blockedBy(peer, "", BLOCKED_MAX)))
                .build();
    }

    void add(Effect effect, Predicate<String> listens) {
        switch (effect) {
            case Effect.Renamed change when renamed.size() < RENAMED_MAX -> renamed.add(change);
            case Effect.MessagesEnded(String peer) when listens.test(peer) -> recounted.add(peer);
            case Effect.BlockChanged change -> {
                if (listens.test(change.peer())) {
                    blockers.add(change.peer());
                    recounted.add(change.peer());
                }
                if (listens.test(change.other()) && concealed.size() < RENAMED_MAX) {
                    concealed.add(change);
                }
            }
            default -> {}
        }
    }

    /** Returns the peers whose block lists have changed since the last call. */
    List<String> takeBlockers() {
        return take(blockers);
    }

    void publish(LinearizableReads reads, Supplier<List<String>> listeners, BiConsumer<String, SharedFrame> send) {
        take(recounted).forEach(peer -> send.accept(peer, COUNTS_CHANGED));
        for (Effect.BlockChanged change : take(concealed)) {
            reads.read(view -> partners(view, change.peer(), List.of(change.other())))
                    .forEach(partner -> sendToPartner(reads, change.peer(), partner, send));
        }
        int checks = 0;
        for (Effect.Renamed change : List.copyOf(renamed)) {
            List<String> viewers = listeners.get();
            renamed.remove(change);
            sendName(reads, change, viewers, send);
            checks += 1 + viewers.size();
            if (checks >= CHECKS_PER_SWEEP) {
                return;
            }
        }
    }

    private void sendName(
            LinearizableReads reads,
            Effect.Renamed change,
            List<String> viewers,
            BiConsumer<String, SharedFrame> send) {
        String peer = change.peer();
        SharedFrame frame = name(
                peer,
                reads.read(view -> view.chat()
                        .profile(peer)
                        .map(ChatView.Profile::displayName)
                        .orElse("")));
        Set<String> excluded = change.listed()
                ? reads.read(view -> view.isolation(isolated).withoutProfiles(List.of(peer), viewers))
                : Set.copyOf(viewers);
        viewers.stream()
                .filter(viewer -> viewer.equals(peer) || !excluded.contains(viewer))
                .forEach(viewer -> send.accept(viewer, frame));
        reads.read(view -> partners(view, peer, List.copyOf(excluded)))
                .forEach(partner -> sendToPartner(reads, peer, partner, send));
    }

    /** Returns the viewers whose conversation lists show the peer's name. */
    private static List<String> partners(StateView view, String peer, List<String> viewers) {
        return viewers.stream()
                .filter(viewer ->
                        !viewer.equals(peer) && view.timelines().knows(viewer, Conversations.direct(peer, viewer)))
                .toList();
    }

    private static void sendToPartner(
            LinearizableReads reads, String peer, String partner, BiConsumer<String, SharedFrame> send) {
        send.accept(
                partner,
                name(
                        peer,
                        reads.read(view ->
                                view.chat().displayNames(partner, List.of(peer)).getFirst())));
    }

    private static SharedFrame name(String peer, String displayName) {
        return Watcher.frame(Signal.newBuilder()
                .setRenamed(PeerName.newBuilder().setPeer(peer).setDisplayName(displayName))
                .build());
    }

    private static <T> List<T> take(Set<T> pending) {
        List<T> taken = List.copyOf(pending);
        taken.forEach(pending::remove);
        return taken;
    }
}
