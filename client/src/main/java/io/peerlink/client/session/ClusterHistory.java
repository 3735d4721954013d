package io.peerlink.client.session;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.Attached;
import java.util.Optional;

/**
 * Checks that each attach continues the cluster history that this client has seen.
 *
 * <p>A restore from a backup changes the epoch. A rollback to a copy of the data directory does not, but it lowers counters that otherwise
 * only increase. Session thread only.
 */
final class ClusterHistory {
    private Attached last = Attached.getDefaultInstance();

    /**
     * The session's progress since its last attach.
     *
     * @param settledSequence the highest request sequence with an outcome
     * @param inboxSequence the newest inbox entry received
     */
    record Progress(long settledSequence, long inboxSequence) {}

    static PeerLinkException rolledBack() {
        return changed("the cluster was rolled back to an earlier copy of its data after this client started");
    }

    private static PeerLinkException changed(String message) {
        return new PeerLinkException(
                ErrorCode.CLUSTER_CHANGED,
                message,
                "Restart the client: its inbox position is no longer valid.",
                false);
    }

    /** Returns the fatal error if the response contradicts the known history. */
    Optional<PeerLinkException> contradiction(Attached now, Progress progress) {
        if (last.getEpoch() != 0 && now.getEpoch() != 0 && now.getEpoch() != last.getEpoch()) {
            return Optional.of(
                    changed("the cluster was restored from a backup or recreated after this client started"));
        }
        boolean regressed;
        if (isDeposedLeader(now)) {
            // Another router may be a deposed leader, but the term of one router never falls. A term of 0 is unknown.
            regressed = now.getTerm() != 0 && now.getRouterId().equals(last.getRouterId());
        } else {
            regressed = now.getIncarnation() < last.getIncarnation()
                    || (now.getIncarnation() == last.getIncarnation()
                            && now.getLastSequence() < progress.settledSequence())
                    || now.getHead() < progress.inboxSequence();
        }
        return regressed ? Optional.of(rolledBack()) : Optional.empty();
    }

    boolean isDeposedLeader(Attached now) {
        return now.getTerm() < last.getTerm();
    }

    void attached(Attached now) {
        last = now;
    }
}
