package io.peerlink.server.raft.transport;

import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/** Applies a function to each Raft reply that this router sends, on the replying thread. */
public final class ReplyInterceptor implements ServerInterceptor {
    private final UnaryOperator<Object> transform;

    /** @param transform returns the reply to send instead, which must have the same type; called on any thread */
    public ReplyInterceptor(UnaryOperator<Object> transform) {
        this.transform = transform;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    @SuppressWarnings("unchecked") // the function preserves the reply's type
                    public void sendMessage(RespT message) {
                        super.sendMessage((RespT) transform.apply(message));
                    }
                },
                headers);
    }
}
