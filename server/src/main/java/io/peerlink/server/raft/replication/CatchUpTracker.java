package io.peerlink.server.raft.replication;

import io.peerlink.server.raft.transport.ReplyInterceptor;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Learns from the leader's requests how far this router is behind. Ratis ignores the commit index in an append that it rejects, so a
 * follower that needs a checkpoint would see no lag. Thread-safe.
 */
// Ratis workaround: unknown-lag
public final class CatchUpTracker implements ServerInterceptor {
    private final ByteString groupId;
    private final AtomicLong committed = new AtomicLong();
    private final AtomicLong target = new AtomicLong();

    public CatchUpTracker(RaftGroupId groupId) {
        this.groupId = groupId.toByteString();
    }

    /** Returns the highest index that a leader has reported as committed. */
    public long committedIndex() {
        return committed.get();
    }

    /** Returns the index that was committed when this router's log last turned out to have a gap; 0 if it never had one. */
    public long targetIndex() {
        return target.get();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(
                new ReplyInterceptor(this::onReply).interceptCall(call, headers, next)) {
            @Override
            public void onMessage(Q message) {
                onRequest(message);
                super.onMessage(message);
            }
        };
    }

    void onRequest(Object message) {
        switch (message) {
            case AppendEntriesRequestProto append
            when isOwnGroup(append.getServerRequest()) -> {
                // The field leaderCommit is capped at the follower's position.
                append.getCommitInfosList()
                        .forEach(info -> committed.accumulateAndGet(info.getCommitIndex(), Math::max));
            }
            case InstallSnapshotRequestProto chunk
            when isOwnGroup(chunk.getServerRequest()) -> {
                long index = chunk.getSnapshotChunk().getTermIndex().getIndex();
                target.accumulateAndGet(committed.accumulateAndGet(index, Math::max), Math::max);
            }
            default -> {}
        }
    }

    Object onReply(Object message) {
        if (message instanceof AppendEntriesReplyProto reply
                && reply.getResult() == AppendResult.INCONSISTENCY
                && reply.getNextIndex() <= committed.get()) {
            target.accumulateAndGet(committed.get(), Math::max);
        }
        return message;
    }

    private boolean isOwnGroup(RaftRpcRequestProto request) {
        return request.getRaftGroupId().getId().equals(groupId);
    }
}
