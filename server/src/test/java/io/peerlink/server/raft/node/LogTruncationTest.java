package io.peerlink.server.raft.node;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.net.LocalPorts;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.server.raft.transport.RequestStamps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real follower whose log worker is blocked; the test plays the leader. */
final class LogTruncationTest {
    private static final String FOLLOWER = "truncating";
    private static final String WORKER_START = "SegmentedRaftLogWorker.runWorker";

    private final CompletableFuture<Boolean> disk = new CompletableFuture<>();
    private ServerConfig config;
    private ManagedChannel channel;

    @BeforeEach
    void configure(@TempDir Path directory) {
        int own = LocalPorts.reserve();
        String routers = ("[{ id = %s, client = \"127.0.0.1:1\", raft = \"127.0.0.1:%d\" },"
                        + " { id = leader, client = \"127.0.0.1:2\", raft = \"127.0.0.1:%d\" }]")
                .formatted(FOLLOWER, own, LocalPorts.reserve());
        config = ConfigLoader.load(
                Optional.empty(),
                Map.of(
                        "PEERLINK_ROUTER_ID", FOLLOWER,
                        "PEERLINK_ROUTERS", routers,
                        "PEERLINK_DATA_DIR", directory.toString()));
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", own).usePlaintext().build();
    }

    @AfterEach
    void close() {
        CodeInjectionForTesting.remove(WORKER_START);
        channel.shutdownNow();
    }

    @Test
    void followerDoesNotAcknowledgeOverwrittenIndexBeforeSync() throws IOException {
        try (RaftNode follower = follower()) {
            follower.start();
            assertThat(confirmed(append(1, 0, 10))).isEqualTo(10);
        }
        CodeInjectionForTesting.put(
                WORKER_START, (id, remote, arguments) -> FOLLOWER.equals(String.valueOf(id)) && disk.join());
        try (RaftNode follower = follower()) {
            follower.start();
            CompletableFuture<AppendEntriesReplyProto> first;
            try {
                await("the follower has loaded its log")
                        .ignoreExceptions()
                        .until(() -> heartbeat().getNextIndex() == 11);
                first = append(2, 5, 7);
                await("entries 5 to 7 have replaced 5 to 10 in memory")
                        .until(() -> heartbeat().getNextIndex() == 8);

                assertThat(confirmed(append(2, 5, 7)))
                        .as("the same entries on a new stream")
                        .isEqualTo(4);
            } finally {
                disk.complete(true);
            }
            assertThat(confirmed(first)).isEqualTo(7);
        }
    }

    private RaftNode follower() throws IOException {
        RaftObserver listener = Stubs.of(RaftObserver.class, Map.of("onLeaderKnown", none -> true));
        return new RaftNode(
                config,
                DataDirectory.open(config.dataDir(), config.clusterId(), config.routerId(), false),
                listener,
                () -> false,
                Optional.empty(),
                FatalFault::halt);
    }

    private static long confirmed(CompletableFuture<AppendEntriesReplyProto> reply) {
        assertThat(reply).succeedsWithin(PATIENCE);
        return reply.join().getMatchIndex();
    }

    private AppendEntriesReplyProto heartbeat() {
        return append(2, 0, -1).join();
    }

    /** Sends the entries on a new stream. The entry before them has term 1. */
    private CompletableFuture<AppendEntriesReplyProto> append(long term, long first, long last) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RequestStamps.add(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(RaftPeerId.valueOf("leader").toByteString())
                                .setReplyId(RaftPeerId.valueOf(FOLLOWER).toByteString())
                                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                        RaftMembers.group(config).getGroupId()))
                                .build(),
                        Stubs.history("leader")))
                .setLeaderTerm(term)
                .setLeaderCommit(-1);
        if (first > 0) {
            request.setPreviousLog(TermIndex.valueOf(1, first - 1).toProto());
        }
        LongStream.rangeClosed(first, last)
                .forEach(index -> request.addEntries(LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                .setClientId(ClientId.randomId().toByteString()))));
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        RaftServerProtocolServiceGrpc.newStub(channel)
                .withWaitForReady()
                .appendEntries(new StreamObserver<>() {
                    @Override
                    public void onNext(AppendEntriesReplyProto received) {
                        reply.complete(received);
                    }

                    @Override
                    public void onError(Throwable error) {
                        reply.completeExceptionally(error);
                    }

                    @Override
                    public void onCompleted() {
                        reply.cancel(false);
                    }
                })
                .onNext(request.build());
        return reply;
    }
}
