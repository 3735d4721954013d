package io.peerlink.client.admin;

import java.util.Optional;

/**
 * One router's view of the cluster's leadership. See {@link ClusterClient#leadership}.
 *
 * @param routerId the id of the responding router
 * @param ready true if that router is the leader and is serving clients
 * @param leader the leader that it knows, if any
 */
public record Leadership(String routerId, boolean ready, Optional<Leader> leader) {
    /**
     * Identifies the leader.
     *
     * @param routerId the leader's id
     * @param address its client address; empty if unknown
     */
    public record Leader(String routerId, String address) {}
}
