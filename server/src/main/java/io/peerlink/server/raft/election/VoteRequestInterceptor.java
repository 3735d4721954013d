package io.peerlink.server.raft.election;

import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/** Reports each request for this router's vote, before Ratis handles it. */
public final class VoteRequestInterceptor implements ServerInterceptor {
    private static final String METHOD =
            RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName();

    private final Runnable onRequest;

    /** @param onRequest must not block */
    public VoteRequestInterceptor(Runnable onRequest) {
        this.onRequest = onRequest;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (METHOD.equals(call.getMethodDescriptor().getFullMethodName())) {
            onRequest.run();
        }
        return next.startCall(call, headers);
    }
}
