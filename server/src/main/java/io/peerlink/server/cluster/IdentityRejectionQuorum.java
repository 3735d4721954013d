package io.peerlink.server.cluster;

import io.peerlink.server.identity.StartRefusedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the routers that reject this router's identity.
 *
 * <p>A single rejection may come from a stale or foreign router at a member's address, and must not stop a healthy
 * router. Thread-safe.
 */
final class IdentityRejectionQuorum {
    private final Map<String, StartRefusedException> votes = new HashMap<>();

    /**
     * Records a rejection. Each address counts once.
     *
     * @param others the number of other routers
     * @param single whether this rejection alone is sufficient
     * @return the rejection, if this router must now stop
     */
    synchronized Optional<StartRefusedException> refused(
            String address, StartRefusedException refusal, int others, boolean single) {
        votes.put(address, refusal);
        return single || isMajority(votes.size(), others) ? Optional.of(refusal) : Optional.empty();
    }

    /** Withdraws the rejection from this address. */
    synchronized void withdraw(String address) {
        votes.remove(address);
    }

    static boolean isMajority(long count, int all) {
        return 2 * count > all;
    }
}
