package io.peerlink.server.raft.replication;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Whom a leader's majority can do without. Besides the leader it takes half of the others: those that come first by their ids among
 * all that keep up. The rest is spare until one of those falls behind. In that order they also stand for election
 * ({@code LeaderWatch}), so as a rule the first to stand has every entry that was acknowledged. As in "thrifty" Paxos (Moraru et
 * al., There Is More Consensus in Egalitarian Parliaments, SOSP 2013), but the spare ones get everything, a little later.
 *
 * <p>Thread-safe. One for each time of leading. Bound: the followers that it had.
 */
final class ThriftyQuorum {
    private final Map<String, BooleanSupplier> keepUp = new ConcurrentHashMap<>();

    /** Adds a follower; asked on any thread whether it has all that is committed and answers at once. */
    void add(String id, BooleanSupplier keepsUp) {
        keepUp.put(id, keepsUp);
    }

    /**
     * Whether enough others keep up.
     *
     * @param voters all of them, with the leader
     */
    boolean isSpare(String id, Collection<String> voters) {
        long before = voters.stream()
                .filter(voter -> voter.compareTo(id) < 0)
                .filter(voter -> keepUp.getOrDefault(voter, () -> false).getAsBoolean())
                .count();
        return before >= voters.size() / 2;
    }
}
