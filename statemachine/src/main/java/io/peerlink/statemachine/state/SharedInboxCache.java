package io.peerlink.statemachine.state;

import io.peerlink.statemachine.MemoryBudget;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Caches whether a peer has several incarnations, which saves a seek for each confirmation.
 *
 * <p>The cache outlives entries but is derived from the tables, so it can start empty after a restart. Apply thread only.
 */
public final class SharedInboxCache {
    private static final long PEERS_MAX = MemoryBudget.scaleInHeap(32_768);

    private final Map<String, Boolean> shared = new LinkedHashMap<>(16, 0.75f, true);

    boolean isShared(String peer, Predicate<String> load) {
        boolean answer = shared.computeIfAbsent(peer, load::test);
        if (shared.size() > PEERS_MAX) {
            shared.remove(shared.keySet().iterator().next());
        }
        return answer;
    }

    void invalidate(String peer) {
        shared.remove(peer);
    }
}
