package io.peerlink.server.edge.grpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Passes a call's remote address to the service. The address and port identify the connection. */
final class RemoteAddressInterceptor implements ServerInterceptor {
    private static final Context.Key<SocketAddress> CONTEXT = Context.key("peerlink-remote");

    /** The other end of the connection of the call being handled; null where there is none, as in simulations. */
    static @Nullable SocketAddress current() {
        return CONTEXT.get();
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return remote == null
                ? next.startCall(call, headers)
                : Contexts.interceptCall(Context.current().withValue(CONTEXT, remote), call, headers, next);
    }
}
