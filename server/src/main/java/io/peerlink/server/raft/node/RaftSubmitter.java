package io.peerlink.server.raft.node;

import io.peerlink.log.v1.Batch;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.LogUnavailableException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/** Appends entries through the local Ratis division. It maps all Ratis failures to {@link AppendResult.Unknown}. Thread-safe. */
final class RaftSubmitter implements CommandLog {
    private final RaftClientAsynchronousProtocol division;
    private final RaftPeerId serverId;
    private final RaftGroupId groupId;
    private final InFlightBatches inFlight;
    private final Supplier<Optional<String>> otherLeader;
    private final AtomicLong callIds = new AtomicLong();

    /**
     * @param division the local division, which appends on the caller's thread and avoids the thread hop of the server's entry point
     * @param otherLeader supplies the client address of another leader, if known
     */
    RaftSubmitter(
            RaftClientAsynchronousProtocol division,
            RaftPeerId serverId,
            RaftGroupId groupId,
            InFlightBatches inFlight,
            Supplier<Optional<String>> otherLeader) {
        this.division = division;
        this.serverId = serverId;
        this.groupId = groupId;
        this.inFlight = inFlight;
        this.otherLeader = otherLeader;
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        long callId = callIds.incrementAndGet();
        ByteString bytes = UnsafeByteOperations.unsafeWrap(batch.toByteArray());
        CompletableFuture<AppendResult> result = inFlight.register(callId, batch);
        submit(request(callId, Message.valueOf(bytes))).whenComplete((reply, error) -> {
            Throwable failure = failure(reply, error);
            if (failure != null) {
                inFlight.fail(callId, new AppendResult.Unknown(String.valueOf(failure), otherLeader()));
            }
        });
        return result;
    }

    private RaftClientRequest request(long callId, Message message) {
        return RaftClientRequest.newBuilder()
                .setClientId(inFlight.clientId())
                .setServerId(serverId)
                .setGroupId(groupId)
                .setCallId(callId)
                .setMessage(message)
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    private CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
        try {
            return division.submitClientRequestAsync(request);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns the leader hint, or empty if the lookup fails. The caller must get its result either way. */
    private Optional<String> otherLeader() {
        try {
            return otherLeader.get();
        } catch (LogUnavailableException e) {
            return Optional.empty();
        }
    }

    /** Returns the failure of a request, or null. Ratis reports some failures in the reply and others as exceptions. */
    static @Nullable Throwable failure(@Nullable RaftClientReply reply, @Nullable Throwable error) {
        if (error != null) {
            return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        }
        if (reply == null || reply.isSuccess()) {
            return null;
        }
        return reply.getException() != null ? reply.getException() : new IOException("refused without a reason");
    }
}
