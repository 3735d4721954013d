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
    /** The number of consecutive samples in which each follower was in sync. Guarded by this. */
    private final Map<RaftPeerId, Integer> samplesInSync = new HashMap<>();

    /**
     * Records a sample. Call it periodically.
     *
     * @param inSync the routers that are currently in sync; contains no followers unless this router is the leader
     */
    public synchronized void sample(Set<RaftPeerId> inSync) {
        samplesInSync.keySet().retainAll(inSync);
        inSync.forEach(id -> samplesInSync.merge(id, 1, Integer::sum));
    }

    /** Returns the followers, with those that have been in sync longest first. Ties keep their order. */
    public synchronized List<RaftPeerId> ranked(Collection<RaftPeerId> followers) {
        List<RaftPeerId> sorted = new ArrayList<>(followers);
        sorted.sort(Comparator.comparing((RaftPeerId id) -> samplesInSync.getOrDefault(id, 0))
                .reversed());
        return sorted;
    }
}
