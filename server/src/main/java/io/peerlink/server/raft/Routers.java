package io.peerlink.server.raft;

import io.peerlink.server.raft.RouterStatus.Member;
import java.util.Optional;

/** Looks up the other routers of the cluster. Thread-safe and cheap enough for an event loop. */
public interface Routers {
    /** Returns the leader, if one is known and it is not this router. */
    Optional<Member> otherLeader();

    /** Returns the router with this id in the current configuration. */
    Optional<Member> member(String id);
}
