package io.peerlink.server.raft.tunnel;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.KnownLength;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/** Accepts tunnels on the Raft port. */
public final class TunnelService {
    public static final String NAME = "peerlink.relay.v1.Relay";

    /** The Raft id of the router that a tunnel is for. */
    public static final Metadata.Key<byte[]> TARGET =
            Metadata.Key.of("peerlink-target-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /** The stamp of the caller's history. */
    public static final Metadata.Key<byte[]> HISTORY =
            Metadata.Key.of("peerlink-history-bin", Metadata.BINARY_BYTE_MARSHALLER);

    static final MethodDescriptor<byte[], byte[]> METHOD = MethodDescriptor.newBuilder(new Bytes(), new Bytes())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(NAME + "/Tunnel")
            .build();

    private static final long KEEP_ALIVE_SECONDS = 20;
    private static final long KEEP_ALIVE_MIN_SECONDS = 5;

    private volatile @Nullable Function<Tunnel, Tunnel.Listener> acceptor;

    /** Passes each new tunnel to the acceptor, which must not block. Until then, tunnels are refused. */
    public void accept(Function<Tunnel, Tunnel.Listener> newAcceptor) {
        acceptor = newAcceptor;
    }

    /** Adds the service to the server of the Raft port. */
    public NettyServerBuilder addTo(NettyServerBuilder builder) {
        return builder.addService(ServerServiceDefinition.builder(NAME)
                        .addMethod(METHOD, (call, headers) -> start(call))
                        .build())
                .callExecutor(new DirectForTunnels())
                // Releases the calls of a router that froze or was cut off.
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_MIN_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    private ServerCall.Listener<byte[]> start(ServerCall<byte[], byte[]> call) {
        Function<Tunnel, Tunnel.Listener> current = acceptor;
        if (current == null) {
            call.close(Status.UNAVAILABLE, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        Tunnel.Listener listener = current.apply(new Accepted(call));
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(byte[] message) {
                listener.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                listener.onFinish();
            }

            @Override
            public void onCancel() {
                listener.onEnd(Tunnel.End.BROKEN);
            }

            @Override
            public void onComplete() {
                listener.onEnd(Tunnel.End.COMPLETED);
            }
        };
    }

    /** Keeps tunnel messages out of the thread pool that handles Raft calls. */
    private static final class DirectForTunnels implements ServerCallExecutorSupplier {
        @Override
        public <Q, R> @Nullable Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
            return NAME.equals(call.getMethodDescriptor().getServiceName()) ? Runnable::run : null;
        }
    }

    private static final class Accepted implements Tunnel {
        private final ServerCall<byte[], byte[]> call;
        private boolean headersSent;
        private boolean closed;

        private Accepted(ServerCall<byte[], byte[]> call) {
            this.call = call;
        }

        @Override
        public synchronized void send(byte[] message) {
            if (closed) {
                return;
            }
            if (!headersSent) {
                headersSent = true;
                call.sendHeaders(new Metadata());
            }
            call.sendMessage(message);
        }

        @Override
        public void finish() {
            close(Status.OK);
        }

        @Override
        public void abort() {
            close(Status.ABORTED);
        }

        private synchronized void close(Status status) {
            if (!closed) {
                closed = true;
                call.close(status, new Metadata());
            }
        }
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                return message instanceof KnownLength
                        ? message.readNBytes(message.available())
                        : message.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
