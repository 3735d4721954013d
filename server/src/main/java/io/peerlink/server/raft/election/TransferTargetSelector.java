package io.peerlink.server.raft.election;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Ranks followers as targets of a leadership transfer by how long they have been in sync without a break.
 *
 * <p>A router that has just restarted catches up quickly, but its JIT compiler has not warmed up. Thread-safe; holds
 * one counter per follower.
 */
public final class TransferTargetSelector {
    /** At how many looks in a row each was in step. Guarded by this. */
    private final Map<RaftPeerId, Integer> samplesInSync = new HashMap<>();

    /**
     * To be called from time to time.
     *
     * @param inStep who is in step at present; without followers if this router does not lead
     */
    public synchronized void sample(Set<RaftPeerId> inStep) {
        samplesInSync.keySet().retainAll(inStep);
        inStep.forEach(id -> samplesInSync.merge(id, 1, Integer::sum));
    }

    /** The same, those in front that have been in step longest; otherwise in the order given. */
    public synchronized List<RaftPeerId> ranked(Collection<RaftPeerId> followers) {
        List<RaftPeerId> sorted = new ArrayList<>(followers);
        sorted.sort(Comparator.comparing((RaftPeerId id) -> samplesInSync.getOrDefault(id, 0))
                .reversed());
        return sorted;
    }
}
