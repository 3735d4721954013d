package io.peerlink.server.raft.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** A follower with an empty log, behind a link so slow that it acknowledges no chunk of a checkpoint. */
final class ScriptedFollower extends RaftServerProtocolServiceImplBase implements AutoCloseable {
    private final CompletableFuture<Void> answering = new CompletableFuture<>();
    private final AtomicInteger chunks = new AtomicInteger();
    private final Server server;

    ScriptedFollower(int port) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(this)
                .build()
                .start();
    }

    /** The leader sends no checkpoint before the first answer. */
    void answerHeartbeats() {
        answering.complete(null);
    }

    int chunks() {
        return chunks.get();
    }

    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(StreamObserver<AppendEntriesReplyProto> replies) {
        return onEach(request -> {
            answering.join();
            replies.onNext(AppendEntriesReplyProto.newBuilder()
                    .setServerReply(RaftRpcReplyProto.newBuilder()
                            .setCallId(request.getServerRequest().getCallId()))
                    .setTerm(request.getLeaderTerm())
                    .setResult(AppendEntriesReplyProto.AppendResult.INCONSISTENCY)
                    .setMatchIndex(-1)
                    .setIsHearbeat(request.getEntriesCount() == 0)
                    .build());
        });
    }

    @Override
    public StreamObserver<InstallSnapshotRequestProto> installSnapshot(
            StreamObserver<InstallSnapshotReplyProto> replies) {
        return onEach(request -> chunks.incrementAndGet());
    }

    private static <T> StreamObserver<T> onEach(Consumer<T> action) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T request) {
                action.accept(request);
            }

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void close() {
        answerHeartbeats();
        server.shutdownNow();
    }
}
