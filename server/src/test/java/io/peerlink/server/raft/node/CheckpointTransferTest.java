package io.peerlink.server.raft.node;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.log.v1.Batch;
import io.peerlink.net.LocalPorts;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.MembershipChange;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.transport.RequestStamps;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.SenderRequests;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader sends its checkpoint to a router that is being added, n3. */
@Tag("extended")
final class CheckpointTransferTest {

    @TempDir
    private Path directory;

    private final List<Integer> ports = List.of(LocalPorts.reserve(), LocalPorts.reserve(), LocalPorts.reserve());
    private final List<RaftNode> nodes = new ArrayList<>();
    private final List<String> halts = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (RaftNode node : nodes) {
            node.close();
        }
    }

    enum Damage {
        OVERWRITTEN,
        TRUNCATED,
        DELETED;

        void inflict(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            bytes[0] ^= 1;
            switch (this) {
                case OVERWRITTEN -> Files.write(file, bytes);
                case TRUNCATED -> Files.write(file, new byte[0]);
                case DELETED -> Files.delete(file);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void damageHaltsTheSenderAndSparesTheReceiver(Damage damage) throws IOException {
        RaftNode leader = found(1);
        Checkpoint checkpoint = leader.newestCheckpoint().orElseThrow();
        Path table = checkpoint.directory().resolve(checkpoint.tables().get(0).name());
        damage.inflict(table);
        RaftNode receiver = start(3, 3, true);

        CompletableFuture<MembershipOutcome> change = add(leader);

        await().until(() -> !halts.isEmpty() || change.isDone());
        assertThat(halts).isNotEmpty().allMatch(halt -> halt.startsWith("n1 DAMAGED " + table));
        assertThat(directory.resolve("n1/verify-at-start")).exists();
        assertThat(receiver.newestCheckpoint()).isEmpty();
    }

    /** The sender is Ratis' own, which does not verify what it reads. */
    @Test
    void theReceiverRefusesADamagedCheckpoint() throws IOException {
        Checkpoint checkpoint = found(1).newestCheckpoint().orElseThrow();
        Path table = checkpoint.directory().resolve(checkpoint.tables().get(0).name());
        RaftNode receiver = start(3, 3, true);

        Damage.OVERWRITTEN.inflict(table);
        assertThat(sendUnverified(checkpoint, receiver)).failsWithin(PATIENCE);
        assertThat(receiver.newestCheckpoint()).isEmpty();

        // The second flip of the same bit repairs the file.
        Damage.OVERWRITTEN.inflict(table);
        assertThat(sendUnverified(checkpoint, receiver)).succeedsWithin(PATIENCE);
        assertThat(receiver.newestCheckpoint()).isPresent();
        assertThat(halts).isEmpty();
    }

    private CompletableFuture<Void> sendUnverified(Checkpoint checkpoint, RaftNode receiver) throws IOException {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", ports.get(2))
                .usePlaintext()
                .build();
        StreamObserver<InstallSnapshotRequestProto> stream = RaftServerProtocolServiceGrpc.newStub(channel)
                .installSnapshot(new StreamObserver<>() {
                    @Override
                    public void onNext(InstallSnapshotReplyProto reply) {}

                    @Override
                    public void onError(Throwable failure) {
                        ended.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        ended.complete(null);
                    }
                });
        LogPosition position = checkpoint.position();
        SnapshotInfo files = new FileListSnapshotInfo(
                checkpoint.files().stream()
                        .map(file -> new FileInfo(file, null))
                        .toList(),
                position.term(),
                position.index());
        RaftServer.Division leader = nodes.get(0).division();
        SenderRequests.of(leader, receiver.division().getId(), files)
                .forEach(request -> stream.onNext(request.toBuilder()
                        .setServerRequest(RequestStamps.add(
                                request.getServerRequest(), nodes.get(0).history()))
                        .build()));
        stream.onCompleted();
        return ended.whenComplete((done, failure) -> channel.shutdownNow());
    }

    @Test
    void aLeaderThatLosesItsMajorityStepsDown() throws IOException {
        RaftNode leader = found(2);
        try (ScriptedFollower receiver = new ScriptedFollower(ports.get(2))) {
            receiver.answerHeartbeats();
            CompletableFuture<MembershipOutcome> change = add(leader);
            await().until(() -> receiver.chunks() > 0);

            nodes.remove(1 - nodes.indexOf(leader)).close();

            await().atMost(Duration.ofSeconds(15))
                    .until(() -> leader.servingTerm().isEmpty());
            assertThat(change).succeedsWithin(PATIENCE).isInstanceOf(MembershipOutcome.Unknown.class);
        }
    }

    /** A leader that steps down holds this lock while it waits for its appenders, for up to 5 s. */
    @Test
    void theSenderDoesNotWaitForTheServersLock() throws IOException {
        RaftNode leader = found(1);
        try (ScriptedFollower receiver = new ScriptedFollower(ports.get(2))) {
            CompletableFuture<MembershipOutcome> _ = add(leader);
            synchronized (leader.division()) {
                receiver.answerHeartbeats();

                await().atMost(Duration.ofSeconds(15)).until(() -> receiver.chunks() > 0);
            }
        }
    }

    /** Starts a cluster of this many voters, and returns its leader once that has a checkpoint. */
    private RaftNode found(int voters) throws IOException {
        for (int number = 1; number <= voters; number++) {
            start(number, voters, false);
        }
        RaftNode leader = await().until(
                        () -> nodes.stream()
                                .filter(node -> node.servingTerm().isPresent())
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
        leader.log()
                .append(Batch.newBuilder().setFormat(Formats.BASELINE).build())
                .join();
        await().until(() -> leader.status().appliedIndex() > 0);
        leader.takeCheckpoint();
        return leader;
    }

    private RaftNode start(int number, int routers, boolean join) throws IOException {
        String id = "n" + number;
        ServerConfig config = ConfigLoader.load(
                Optional.empty(),
                Map.of(
                        "PEERLINK_ROUTER_ID",
                        id,
                        "PEERLINK_ROUTERS",
                        routers(routers),
                        "PEERLINK_RAFT_ELECTION_TIMEOUT_MIN",
                        "1s",
                        "PEERLINK_RAFT_ELECTION_TIMEOUT_MAX",
                        "2s",
                        "PEERLINK_DATA_DIR",
                        directory.resolve(id).toString()));
        RaftNode node = new RaftNode(
                config,
                DataDirectory.open(config.dataDir(), config.clusterId(), id, join),
                Stubs.of(
                        RaftObserver.class,
                        Map.of(
                                "onApplied", none -> true,
                                "onLeaderReady", none -> true,
                                "onLeaderKnown", none -> true,
                                "onNotLeader", none -> true)),
                () -> false,
                Optional.empty(),
                (fault, reason, cause) -> halts.add(id + " " + fault + " " + reason));
        nodes.add(node);
        node.start();
        return node;
    }

    private String routers(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> "{ id = n%d, client = \"127.0.0.1:%d\", raft = \"127.0.0.1:%d\" }"
                        .formatted(number, number, ports.get(number - 1)))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private CompletableFuture<MembershipOutcome> add(RaftNode leader) {
        return leader.membership()
                .change(new MembershipChange.Add(new Member("n3", "127.0.0.1:3", "127.0.0.1:" + ports.get(2))));
    }
}
