package io.peerlink.server.raft;

import io.peerlink.server.raft.RouterStatus.Member;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What a router needs from its Raft node to serve clients. {@link #awaitReadIndex} succeeds only on the leader. Thread-safe. */
public interface LocalReplica extends LinearizableReads {
    /**
     * Returns the commit index at the time of the call, once a majority has confirmed that this router still leads. Fails with {@link
     * NotLeaderException} or {@link LogUnavailableException}. Does not block.
     */
    CompletableFuture<Long> provenCommitIndex();

    /** Completes once the tables show this entry, usually on the apply thread. A caller that gives up must complete the future itself. */
    CompletableFuture<Void> whenApplied(long index);

    /** Returns all routers of the current configuration. */
    List<Member> members();

    /** Reports that clients wait for this router, or another one. For a few seconds, it then gets and applies entries without delay. */
    void expedite(String routerId);
}
