package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.election.LeaderContactTracker;
import io.peerlink.server.raft.replication.CatchUpTracker;
import io.peerlink.server.raft.replication.ExpeditedRouters;
import io.peerlink.server.raft.replication.FollowerAppender;
import io.peerlink.server.raft.replication.FollowerPositions;
import io.peerlink.server.raft.replication.LeadershipProof;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.server.raft.tunnel.TunnelService;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Runs Ratis with PeerLink's settings and appenders. Only two of three routers run, so every acknowledgement is needed. */
final class LostReplyTest {
    @TempDir
    private Path directory;

    private final AtomicBoolean lost = new AtomicBoolean();
    private final List<RaftServer> servers = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (RaftServer server : servers) {
            server.close();
        }
    }

    /** A leader accepts no entry until its first one is committed, so no later reply can replace the lost one. */
    @Test
    void newLeaderBecomesReadyDespiteLostFirstReply() throws IOException {
        startTwoOfThree(new DroppingFirstAck());

        assertThat(lost).isTrue();
    }

    /** Ratis reports the rejection of a request that it no longer tracks like that of a heartbeat. */
    @Test
    void lateRejectionIsNotTreatedAsLostEntries() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(FollowerAppender.class);
        ListAppender<ILoggingEvent> warnings = new ListAppender<>();
        warnings.start();
        logger.addAppender(warnings);
        try {
            startTwoOfThree(new RejectingLate());
            RaftServer leader = servers.stream().filter(this::isReady).findAny().orElseThrow();
            // This entry's acknowledgement follows the rejection on the same stream.
            RaftClientReply reply = leader.submitClientRequest(RaftClientRequest.newBuilder()
                    .setClientId(ClientId.randomId())
                    .setServerId(leader.getId())
                    .setGroupId(leader.getGroupIds().iterator().next())
                    .setMessage(Message.valueOf("entry"))
                    .setType(RaftClientRequest.writeRequestType())
                    .build());

            assertThat(reply.isSuccess()).isTrue();
            assertThat(lost).isTrue();
            assertThat(warnings.list).noneMatch(event -> event.getMessage().contains("its disk lost entries"));
        } finally {
            logger.detachAppender(warnings);
        }
    }

    private void startTwoOfThree(ServerInterceptor fault) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            addresses.add(
                    "{ id = n%d, client = \"127.0.0.1:%d\", raft = \"127.0.0.1:%d\" }".formatted(i, i, freePort()));
        }
        String routers = "[" + String.join(",", addresses) + "]";
        for (String id : List.of("n1", "n2")) {
            servers.add(start(id, routers, fault));
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> servers.stream().anyMatch(this::isReady));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private RaftServer start(String id, String routers, ServerInterceptor fault) throws IOException {
        ServerConfig config = ConfigLoader.load(
                Optional.empty(),
                Map.of(
                        "PEERLINK_ROUTER_ID",
                        id,
                        "PEERLINK_ROUTERS",
                        routers,
                        "PEERLINK_DATA_DIR",
                        directory.resolve(id).toString()));
        RaftGroup group = RaftMembers.group(config);
        Parameters parameters = RaftSettings.parameters(
                config,
                config.routerId(),
                () -> Long.MAX_VALUE,
                new LeaderContactTracker(),
                new CatchUpTracker(group.getGroupId()),
                new LeadershipProof(others -> true, System::nanoTime),
                new FollowerPositions(),
                new ExpeditedRouters(System::nanoTime),
                new TunnelService(),
                Optional.empty());
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, types) -> builder.intercept(fault));
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(id))
                .setGroup(group)
                .setStateMachine(new BaseStateMachine())
                .setProperties(RaftSettings.properties(config, CorruptionPolicy.EXCEPTION))
                .setParameters(parameters)
                .build();
        server.start();
        return server;
    }

    private boolean isReady(RaftServer server) {
        try {
            return server.getDivision(server.getGroupIds().iterator().next())
                    .getInfo()
                    .isLeaderReady();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sends a rejection after the first acknowledgement, for the same request. */
    private final class RejectingLate implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return next.startCall(
                    new SimpleForwardingServerCall<>(call) {
                        @Override
                        @SuppressWarnings("unchecked") // a reply of the same type
                        public void sendMessage(R message) {
                            super.sendMessage(message);
                            if (message instanceof AppendEntriesReplyProto reply
                                    && reply.getMatchIndex() >= 0
                                    && lost.compareAndSet(false, true)) {
                                super.sendMessage((R) reply.toBuilder()
                                        .setResult(AppendEntriesReplyProto.AppendResult.INCONSISTENCY)
                                        .setMatchIndex(-1)
                                        .setNextIndex(0)
                                        .build());
                            }
                        }
                    },
                    headers);
        }
    }

    /** Closes the stream instead of sending the first acknowledgement. */
    private final class DroppingFirstAck implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return next.startCall(
                    new SimpleForwardingServerCall<>(call) {
                        @Override
                        public void sendMessage(R message) {
                            if (message instanceof AppendEntriesReplyProto reply
                                    && reply.getMatchIndex() >= 0
                                    && lost.compareAndSet(false, true)) {
                                close(Status.UNAVAILABLE, new Metadata());
                            } else {
                                super.sendMessage(message);
                            }
                        }
                    },
                    headers);
        }
    }
}
