package io.peerlink.integration.simulation;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.server.raft.CommandLog.AppendResult;
import java.util.concurrent.CompletableFuture;

/** A batch that a router proposed. Only its first completion counts, as in the production code. */
final class Append {
    private final Batch batch;
    private final VirtualProcess proposer;
    private final ByteString bytes;
    private final CompletableFuture<AppendResult> result = new CompletableFuture<>();

    Append(Batch batch, VirtualProcess proposer) {
        this.batch = batch;
        this.proposer = proposer;
        this.bytes = batch.toByteString();
    }

    Batch batch() {
        return batch;
    }

    VirtualProcess proposer() {
        return proposer;
    }

    /** Returns the serialized batch, as stored and replicated. */
    ByteString bytes() {
        return bytes;
    }

    CompletableFuture<AppendResult> result() {
        return result;
    }

    void finish(AppendResult how) {
        result.complete(how);
    }
}
