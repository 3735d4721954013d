package io.peerlink.client;

import java.time.Duration;
import java.util.List;

/**
 * The result of the session handshake with a router. See {@link PeerLinkClient#attachment()}.
 *
 * @param peer this client's peer name
 * @param incarnation identifies this client among all clients that have attached as this peer; stable across reconnects
 * @param router the id of the leader at the time of the handshake, which need not be the session's router
 * @param address the address (host:port) at which the client reached its router
 * @param term the leader's Raft term
 * @param clusterId the cluster's id
 * @param registered true if this handshake registered the name
 * @param inbox the state of the peer's inbox
 * @param limits the cluster's limits
 * @param routers the client addresses (host:port) of all routers
 */
public record Attachment(
        String peer,
        long incarnation,
        String router,
        String address,
        long term,
        String clusterId,
        boolean registered,
        Inbox inbox,
        Limits limits,
        List<String> routers) {
    /** Copies the list. */
    public Attachment {
        routers = List.copyOf(routers);
    }

    /**
     * The state of the inbox at the time of the handshake.
     *
     * @param cursor the highest acknowledged inbox sequence
     * @param head the highest inbox sequence
     */
    public record Inbox(long cursor, long head) {}

    /**
     * The cluster's limits.
     *
     * @param bodyBytesMax the maximum size of a message body in bytes ({@code limits.body-bytes})
     * @param unsettledRequestsMax the maximum number of requests in flight on one stream
     *     ({@code limits.unsettled-requests})
     * @param ttlMax the maximum time to live of a message ({@code limits.ttl})
     */
    public record Limits(int bodyBytesMax, int unsettledRequestsMax, Duration ttlMax) {}
}
