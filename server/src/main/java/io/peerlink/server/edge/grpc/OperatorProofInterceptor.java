package io.peerlink.server.edge.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.peerlink.server.edge.admin.OperatorCall;

/** Passes an operator's proof from the call's metadata to the service, through the gRPC context. */
final class OperatorProofInterceptor implements ServerInterceptor {
    private static final Metadata.Key<byte[]> METADATA =
            Metadata.Key.of("peerlink-operator-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Context.Key<ByteString> CONTEXT =
            Context.keyWithDefault("peerlink-operator", ByteString.EMPTY);

    /** Collects the credentials of the call that the current thread is handling. */
    static <Q extends Message> OperatorCall<Q> call(MethodDescriptor<Q, ?> method, Q request) {
        return new OperatorCall<>(
                method.getFullMethodName(),
                request,
                CONTEXT.get(),
                ChannelBindingInterceptor.current(),
                String.valueOf(RemoteAddressInterceptor.current()));
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        byte[] proof = headers.get(METADATA);
        if (proof == null) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(
                Context.current().withValue(CONTEXT, ByteString.copyFrom(proof)), call, headers, next);
    }
}
