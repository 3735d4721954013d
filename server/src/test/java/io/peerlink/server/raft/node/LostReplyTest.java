package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.peerlink.server.raft.replication.FollowerAppender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Only two of three routers run, so every acknowledgement is needed. */
final class LostReplyTest {
    @TempDir
    private Path directory;

    private final AtomicBoolean lost = new AtomicBoolean();

    /** A leader accepts no entry until its first one is committed, so no later reply can replace the lost one. */
    @Test
    void newLeaderBecomesReadyDespiteLostFirstReply() throws IOException {
        try (RatisTrio trio = new RatisTrio(directory)) {
            trio.startMajority(new DroppingFirstAck());
        }

        assertThat(lost).isTrue();
    }

    /** Ratis reports the rejection of a request that it no longer tracks like that of a heartbeat. */
    @Test
    void lateRejectionIsNotTreatedAsLostEntries() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(FollowerAppender.class);
        ListAppender<ILoggingEvent> warnings = new ListAppender<>();
        warnings.start();
        logger.addAppender(warnings);
        try (RatisTrio trio = new RatisTrio(directory)) {
            RaftServer leader = trio.startMajority(new RejectingLate());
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
