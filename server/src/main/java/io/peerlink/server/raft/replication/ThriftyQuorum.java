package io.peerlink.server.raft.replication;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Chooses the followers that the commit quorum needs. The others are spare and receive the same entries a little later.
 *
 * <p>The quorum is the leader plus the first half of the followers, by id, that keep up. Followers start elections in
 * the same order ({@code LeaderWatch}), so the first candidate usually has every acknowledged entry. The idea comes
 * from thrifty Paxos (Moraru et al., There Is More Consensus in Egalitarian Parliaments, SOSP 2013). Thread-safe; one
 * instance per term as leader.
 */
final class ThriftyQuorum {
    private final Map<String, BooleanSupplier> keepUp = new ConcurrentHashMap<>();

    /**
     * Adds a follower. {@code keepsUp} is called on any thread, and returns true if the follower has all committed entries and responds
     * promptly.
     */
    void add(String id, BooleanSupplier keepsUp) {
        keepUp.put(id, keepsUp);
    }

    /**
     * Returns true if enough followers with lower ids keep up to form the quorum without this one.
     *
     * @param voters all voters, including the leader
     */
    boolean isSpare(String id, Collection<String> voters) {
        long before = voters.stream()
                .filter(voter -> voter.compareTo(id) < 0)
                .filter(voter -> keepUp.getOrDefault(voter, () -> false).getAsBoolean())
                .count();
        return before >= voters.size() / 2;
    }
}
