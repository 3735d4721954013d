package io.peerlink.client.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status that a router reports about itself. See {@link ClusterClient#router}.
 *
 * @param routerId the router's id
 * @param clusterId the cluster's id
 * @param version the router's software version
 * @param role its Raft role
 * @param ready true if it is the leader and is serving clients
 * @param term its Raft term
 * @param leader the leader that it knows, if any
 * @param log its Raft log indexes
 * @param sessions the number of attached sessions
 * @param uptime the time since it started
 * @param disk the disk that holds its data
 * @param clock its clock at the time of the response
 * @param routers all members of the cluster
 * @param digest the digest of its state, if requested
 * @param load its load statistics, if requested
 */
public record RouterInfo(
        String routerId,
        String clusterId,
        String version,
        Role role,
        boolean ready,
        long term,
        Optional<Leadership.Leader> leader,
        LogState log,
        int sessions,
        Duration uptime,
        Disk disk,
        Instant clock,
        List<RouterAddress> routers,
        Optional<StateDigest> digest,
        Optional<Load> load) {
    /** Copies the list. */
    public RouterInfo {
        routers = List.copyOf(routers);
    }

    /**
     * Tells whether the router is a listener.
     *
     * @return true if it stores the log and serves clients, but never votes or leads
     */
    public boolean isListener() {
        return routers.stream()
                .anyMatch(router -> router.listener() && router.routerId().equals(routerId));
    }

    /** A Raft role. */
    public enum Role {
        /** The router orders all changes. */
        LEADER,
        /** The router replicates the leader's log. It may be a {@linkplain #isListener listener}. */
        FOLLOWER,
        /** The router is requesting votes. */
        CANDIDATE,
        /** The router is still starting. */
        STARTING,
        /** The router reported a role that this version of the SDK does not know. */
        UNKNOWN
    }

    /**
     * A router's Raft log indexes.
     *
     * @param committed the last entry known to be stored on a majority
     * @param applied the last entry applied to this router's state
     * @param checkpoint the last entry in its newest checkpoint; 0 if it has none
     */
    public record LogState(long committed, long applied, long checkpoint) {}

    /**
     * Disk space in bytes.
     *
     * @param free the space available to the router
     * @param total the size of the disk
     */
    public record Disk(long free, long total) {}

    /**
     * A router's load statistics.
     *
     * @param requests the requests received from sessions since the router started
     * @param deliveries the messages and receipts pushed since the router started
     * @param backlog the unacknowledged messages and receipts in all inboxes; a few seconds old
     * @param commitP99 the 99th percentile of the time to commit and apply recent log entries; zero if the router has
     *     committed none as leader
     * @param residentBytes the resident memory of the process; 0 if unknown
     */
    public record Load(long requests, long deliveries, long backlog, Duration commitP99, long residentBytes) {}

    /**
     * The id and addresses of a cluster member.
     *
     * @param routerId the router's id
     * @param clientAddress the address (host:port) for clients
     * @param raftAddress the address (host:port) for other routers
     * @param listener true if the router never votes or leads
     */
    public record RouterAddress(String routerId, String clientAddress, String raftAddress, boolean listener) {
        /**
         * Creates the address of a voter.
         *
         * @param routerId the router's id
         * @param clientAddress the address (host:port) for clients
         * @param raftAddress the address (host:port) for other routers
         */
        public RouterAddress(String routerId, String clientAddress, String raftAddress) {
            this(routerId, clientAddress, raftAddress, false);
        }
    }

    /**
     * SHA-256 digests of a router's state, in hex.
     *
     * @param hex the digest of all tables, for comparing routers
     * @param content the digest of the data visible to peers. It excludes the log position, sessions and their stored
     *     outcomes, so a rejected request does not change it.
     * @param index the last log index that the digests include
     */
    public record StateDigest(String hex, String content, long index) {}
}
