package io.peerlink.server.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.Stubs;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

final class TargetIdInterceptorTest {
    private final List<Object> delivered = new ArrayList<>();
    private final List<Status.Code> refusals = new ArrayList<>();
    private HistoryCheck history = Stubs.history("n1");

    @Test
    void deliversARequestForThisRouter() {
        RequestVoteRequestProto vote =
                RequestVoteRequestProto.newBuilder().setServerRequest(stamped()).build();

        receive(vote);

        assertThat(delivered).containsExactly(vote);
        assertThat(refusals).isEmpty();
    }

    @Test
    void refusesARequestForAnotherRouter() {
        receive(RequestVoteRequestProto.newBuilder().setServerRequest(to("n2")).build());

        assertThat(delivered).isEmpty();
        assertThat(refusals).containsExactly(Status.Code.FAILED_PRECONDITION);
    }

    @Test
    void refusesARequestOfAnUnknownType() {
        receive(RaftClientRequestProto.newBuilder().setRpcRequest(to("n1")).build());

        assertThat(delivered).isEmpty();
        assertThat(refusals).containsExactly(Status.Code.UNIMPLEMENTED);
    }

    @Test
    void refusesARequestOfAnUntrustedSender() {
        receive(RequestVoteRequestProto.newBuilder()
                .setServerRequest(stamped().toBuilder()
                        .setRequestorId(RaftPeerId.valueOf("old").toByteString()))
                .build());

        assertThat(delivered).isEmpty();
        assertThat(refusals).containsExactly(Status.Code.UNAVAILABLE);
    }

    @Test
    void deliversOnlyTheRequestsOfItsOwnHistory() {
        history = Stubs.history("n1", 100);
        List<RequestVoteRequestProto> votes = Stream.of(
                        RequestStamps.add(to("n1"), Stubs.history("n2", 100)),
                        RequestStamps.add(to("n1"), Stubs.history("n2", 200)),
                        to("n1"))
                .map(envelope -> RequestVoteRequestProto.newBuilder()
                        .setServerRequest(envelope)
                        .build())
                .toList();
        votes.forEach(this::receive);
        assertThat(delivered).containsExactly(votes.get(0));
        assertThat(refusals).containsExactly(Status.Code.FAILED_PRECONDITION, Status.Code.FAILED_PRECONDITION);
    }

    private static RaftRpcRequestProto stamped() {
        return RequestStamps.add(to("n1"), Stubs.history("n2"));
    }

    private static RaftRpcRequestProto to(String router) {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(RaftPeerId.valueOf(router).toByteString())
                .build();
    }

    private void receive(Object request) {
        new TargetIdInterceptor("n1", history, sender -> !sender.equals("old"))
                .interceptCall(new Call(), new Metadata(), (call, headers) -> new ServerCall.Listener<>() {
                    @Override
                    public void onMessage(Object message) {
                        delivered.add(message);
                    }
                })
                .onMessage(request);
    }

    private final class Call extends ServerCall<Object, Object> {
        @Override
        public void close(Status status, Metadata trailers) {
            refusals.add(status.getCode());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(Object message) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        @SuppressWarnings("unchecked")
        public MethodDescriptor<Object, Object> getMethodDescriptor() {
            return (MethodDescriptor<Object, Object>) (Object) RaftServerProtocolServiceGrpc.getRequestVoteMethod();
        }
    }
}
