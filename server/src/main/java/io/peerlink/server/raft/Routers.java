package io.peerlink.server.raft;

import io.peerlink.server.raft.RouterStatus.Member;
import java.util.Optional;

/** Looks up the other routers of the cluster. Thread-safe and cheap enough for an event loop. */
public interface Routers {
    /** The leader, if one is known and it is not this router. */
    Optional<Member> otherLeader();

    /** The router with this id in the current configuration. */
    Optional<Member> member(String id);
}
