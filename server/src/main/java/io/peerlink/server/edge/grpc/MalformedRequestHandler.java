package io.peerlink.server.edge.grpc;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.protocol.ErrorMapper;
import java.io.InputStream;

/**
 * Rejects requests that cannot be parsed with {@code PROTOCOL_VIOLATION}.
 *
 * <p>By default gRPC fails such a call with {@code UNKNOWN} and logs a stack trace, which would let any client fill the
 * router's disk.
 */
final class MalformedRequestHandler implements ServerInterceptor {
    private static final MethodDescriptor.Marshaller<InputStream> UNPARSED = new Unparsed();

    private MalformedRequestHandler() {}

    /** Wraps a service so that its requests are parsed inside this interceptor. */
    static ServerServiceDefinition wrap(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(
                ServerInterceptors.useMarshalledMessages(service, UNPARSED), new MalformedRequestHandler());
    }

    /** Passes streams through unchanged. gRPC's equivalent wraps responses in buffers, which are then copied byte by byte. */
    private static final class Unparsed implements MethodDescriptor.Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream message) {
            return message;
        }

        @Override
        public InputStream parse(InputStream message) {
            return message;
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean ended;

            @Override
            @SuppressWarnings("unchecked") // Messages are InputStreams here, regardless of the method's type.
            public void onMessage(Q message) {
                try {
                    super.onMessage(message);
                } catch (StatusRuntimeException e) {
                    if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                        ended = true;
                        StatusRuntimeException refusal = GrpcErrors.status(ErrorMapper.error(
                                ErrorCode.PROTOCOL_VIOLATION,
                                "the request cannot be parsed",
                                "check that the client uses the peerlink.v1 schemas"));
                        Metadata trailers = refusal.getTrailers();
                        call.close(refusal.getStatus(), trailers == null ? new Metadata() : trailers);
                    } else {
                        // Let the stream's handler clean up. It treats an empty message as a protocol violation.
                        super.onMessage((Q) InputStream.nullInputStream());
                    }
                }
            }

            @Override
            public void onHalfClose() {
                if (!ended) {
                    super.onHalfClose();
                }
            }
        };
    }
}
