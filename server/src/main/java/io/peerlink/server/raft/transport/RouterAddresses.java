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
                .filter(router -> router.id().equals(peer.getId().toString()))
                .findFirst();
    }

    /** For clients. */
    public String client(RaftPeer peer) {
        return inFile(peer).map(router -> router.client().toString()).orElse(peer.getClientAddress());
    }

    /** For other routers. */
    public String raft(RaftPeer peer) {
        return inFile(peer).map(router -> router.raft().toString()).orElse(peer.getAddress());
    }

    /** Whether the member is this router, by its name and where it listens. */
    public boolean isSame(RaftPeer peer, Member router) {
        return peer.getId().toString().equals(router.id())
                && raft(peer).equals(router.raftAddress())
                && client(peer).equals(router.clientAddress());
    }
}
