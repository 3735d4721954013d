package io.peerlink.server.edge.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Passes the session token of a unary call from its metadata to the service, through the gRPC context. */
final class SessionTokenInterceptor implements ServerInterceptor {
    private static final Metadata.Key<String> METADATA =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<String> CONTEXT = Context.keyWithDefault("peerlink-session", "");

    /** The token of the call being handled, or an empty string. */
    static String current() {
        return CONTEXT.get();
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        String token = headers.get(METADATA);
        if (token == null) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(Context.current().withValue(CONTEXT, token), call, headers, next);
    }
}
