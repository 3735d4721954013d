package io.peerlink.server.raft.replication;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Sends heartbeats to a follower while its appender is busy with a checkpoint. Without them, a chunk that takes longer than an election
 * timeout makes the follower start an election, and a leader that needs this follower for its majority step down.
 *
 * <p>They have their own connection, so that they do not wait behind the chunks. At most one is in flight.
 */
// Ratis workaround: silent-transfer
final class TransferHeartbeats implements StreamObserver<AppendEntriesReplyProto>, AutoCloseable {
    private static final int BEATS_PER_TIMEOUT = 4;

    private final LogAppender appender;
    private final TermIndex checkpoint;
    private final ManagedChannel channel;
    private @Nullable StreamObserver<AppendEntriesRequestProto> stream;
    private long dueNanos = System.nanoTime();
    private volatile boolean inFlight;
    private volatile boolean broken;

    /** Takes ownership of the channel. */
    TransferHeartbeats(LogAppender appender, TermIndex checkpoint, ManagedChannel channel) {
        this.appender = appender;
        this.checkpoint = checkpoint;
        this.channel = channel;
    }

    /** Only the appender's thread may call it. */
    void sendIfDue() {
        long now = System.nanoTime();
        if (now - dueNanos < 0 || (inFlight && !broken)) {
            return;
        }
        dueNanos = now
                + TimeUnit.MILLISECONDS.toNanos(
                        appender.getServer().properties().minRpcTimeoutMs() / BEATS_PER_TIMEOUT);
        if (stream == null || broken) {
            broken = false;
            stream = RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(this);
        }
        inFlight = true;
        // The follower rejects this position until it has the checkpoint, but it still recognizes the leader.
        stream.onNext(appender.getLeaderState()
                .newAppendEntriesRequestProto(appender.getFollower(), List.of(), checkpoint, 0));
    }

    @Override
    public void onNext(AppendEntriesReplyProto reply) {
        // A deposed leader learns the new term from the reply to its next chunk.
        if (reply.getResult() != AppendResult.NOT_LEADER) {
            appender.getFollower().updateLastRpcResponseTime();
        }
        inFlight = false;
    }

    @Override
    public void onError(Throwable error) {
        broken = true;
    }

    @Override
    public void onCompleted() {
        broken = true;
    }

    @Override
    public void close() {
        try {
            if (stream != null) {
                // The follower logs a warning for a stream that is cancelled.
                stream.onCompleted();
                channel.shutdown().awaitTermination(CheckpointSender.POLL_MS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            channel.shutdownNow();
        }
    }
}
