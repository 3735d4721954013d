package io.peerlink.server.edge.grpc;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.netty.util.internal.ThreadExecutorMap;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.submit.OutcomeCallback;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A bidirectional gRPC call as a {@link SessionTransport}. */
record GrpcSessionTransport(
        ServerCallStreamObserver<RouterFrame> call,
        Executor executor,
        @Nullable SocketAddress remoteAddress,
        boolean isProxied,
        ByteString channelBinding)
        implements SessionTransport {

    /**
     * Wraps the call that the current thread is starting. gRPC starts a call on the event loop of its connection. The
     * simulation has no event loop, so its outcomes run directly.
     */
    static GrpcSessionTransport current(
            ServerCallStreamObserver<RouterFrame> call,
            @Nullable SocketAddress remote,
            boolean proxied,
            ByteString channelBinding) {
        return new GrpcSessionTransport(
                call,
                Objects.requireNonNullElse(ThreadExecutorMap.currentExecutor(), OutcomeCallback.DIRECT),
                remote,
                proxied,
                channelBinding);
    }

    @Override
    public void write(RouterFrame frame) {
        if (!call.isCancelled()) {
            call.onNext(frame);
        }
    }

    @Override
    public void close() {
        if (!call.isCancelled()) {
            call.onCompleted();
        }
    }

    @Override
    public boolean isWritable() {
        return call.isReady();
    }

    @Override
    public void requestNext() {
        call.request(1);
    }
}
