package io.peerlink.server.agreement;

import com.google.protobuf.ByteString;
import io.peerlink.server.raft.RouterStatus.Member;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Fetches state hashes from other routers. */
@FunctionalInterface
public interface OtherRouters {
    /**
     * Fetches a router's state hash after the given entry.
     *
     * @return a future that completes on a network thread. It is empty if the router does not have the hash, and fails if the router does
     *     not respond within seconds.
     */
    CompletableFuture<Optional<ByteString>> stateHash(Member router, long index);
}
