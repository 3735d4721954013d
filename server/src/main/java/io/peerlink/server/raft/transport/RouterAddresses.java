package io.peerlink.server.raft.transport;

import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.raft.RouterStatus.Member;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;

/**
 * Resolves a router's addresses, preferring this router's configuration file. Ratis remembers the addresses with which
 * a router was added, and they may have changed since.
 */
// Ratis workaround: changed-address
public record RouterAddresses(List<RouterAddress> routers) {
    private Optional<RouterAddress> inFile(RaftPeer peer) {
        return routers.stream()
                .filter(router -> router.id().equals(RaftMembers.routerId(peer.getId())))
                .findFirst();
    }

    /** Returns the router's client address. */
    public String client(RaftPeer peer) {
        return inFile(peer).map(router -> router.client().toString()).orElse(peer.getClientAddress());
    }

    /** Returns the router's Raft address. */
    public String raft(RaftPeer peer) {
        return inFile(peer).map(router -> router.raft().toString()).orElse(peer.getAddress());
    }

    /** Returns true if the peer and the router have the same Raft id and addresses. */
    public boolean isSame(RaftPeer peer, Member router) {
        return peer.getId().toString().equals(router.raftId())
                && raft(peer).equals(router.raftAddress())
                && client(peer).equals(router.clientAddress());
    }
}
