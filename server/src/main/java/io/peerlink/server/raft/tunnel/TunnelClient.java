package io.peerlink.server.raft.tunnel;

import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RouterStatus.Member;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.util.NettyUtils;
import org.jspecify.annotations.Nullable;

/**
 * Opens tunnels to other routers. Thread-safe.
 *
 * <p>All tunnels to one router share a connection. Neither it nor its network thread carries Raft traffic, so a
 * heartbeat never waits behind relayed data. Both are created on first use.
 */
public final class TunnelClient implements Tunnel.Dialer, AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long KEEP_ALIVE_SECONDS = 10;
    private static final long IDLE_SECONDS = 60;
    private static final int WINDOW_BYTES = 8 << 20;
    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    private final @Nullable GrpcTlsConfig tls;
    private final HistoryCheck history;
    private final Map<String, Connection> connections = new HashMap<>();
    private @Nullable EventLoopGroup loop;
    private boolean closed;

    private record Connection(ManagedChannel channel, long createdNanos) {
        /** Returns true if the channel has failed. gRPC would back off for up to two minutes, whereas a new channel connects at once. */
        boolean needsReplacing() {
            return channel.isShutdown()
                    || (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE
                            && System.nanoTime() - createdNanos > RECONNECT_NANOS);
        }
    }

    /** @param tls null for plain text */
    public TunnelClient(@Nullable GrpcTlsConfig tls, HistoryCheck history) {
        this.history = history;
        this.tls = tls;
    }

    @Override
    public Tunnel open(Member router, byte[] first, Tunnel.Listener listener) {
        ManagedChannel channel = channel(router.raftAddress());
        Opened tunnel = new Opened(channel, first, listener);
        tunnel.start(router.raftId(), history.stampFor(router.raftId()));
        return tunnel;
    }

    @Override
    public synchronized void reconnect(Member router) {
        Connection connection = connections.get(router.raftAddress());
        if (connection != null) {
            connection.channel().shutdown();
        }
    }

    private synchronized ManagedChannel channel(String address) {
        if (closed) {
            throw new LogUnavailableException("the router is shutting down");
        }
        Connection connection = connections.get(address);
        if (connection == null || connection.needsReplacing()) {
            if (connection != null) {
                connection.channel().shutdown();
            }
            connection = new Connection(connect(address), System.nanoTime());
            connections.put(address, connection);
        }
        return connection.channel();
    }

    private ManagedChannel connect(String address) {
        if (loop == null) {
            loop = NettyUtils.newEventLoopGroup("tunnel", 1, true);
        }
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(address)
                .proxyDetector(_ -> null)
                .disableRetry()
                .directExecutor()
                .eventLoopGroup(loop)
                .channelType(NettyUtils.getSocketChannelClass(loop))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS);
        return (tls == null ? builder.usePlaintext() : builder.sslContext(GrpcUtil.buildSslContextForClient(tls)))
                .build();
    }

    @Override
    public synchronized void close() {
        closed = true;
        connections.values().forEach(connection -> connection.channel().shutdownNow());
        if (loop != null) {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /** Holds the first message back until there is a connection, and so knows whether it may have been received. */
    private static final class Opened extends ClientCall.Listener<byte[]> implements Tunnel {
        private final ManagedChannel channel;
        private final ClientCall<byte[], byte[]> call;
        private final Tunnel.Listener listener;
        private byte @Nullable [] unsent;
        private boolean finished;
        private boolean ended;

        private Opened(ManagedChannel channel, byte[] first, Tunnel.Listener listener) {
            this.channel = channel;
            this.call = channel.newCall(TunnelService.METHOD, CallOptions.DEFAULT);
            this.unsent = first;
            this.listener = listener;
        }

        private void start(String raftId, byte[] stamp) {
            boolean connected = channel.getState(false) == ConnectivityState.READY;
            Metadata headers = new Metadata();
            headers.put(TunnelService.TARGET, raftId.getBytes(StandardCharsets.UTF_8));
            headers.put(TunnelService.HISTORY, stamp);
            call.start(this, headers);
            call.request(Integer.MAX_VALUE);
            if (connected) {
                onReady();
            }
        }

        @Override
        public synchronized void onReady() {
            byte[] first = unsent;
            if (first != null && !ended) {
                unsent = null;
                call.sendMessage(first);
            }
        }

        @Override
        public synchronized void send(byte[] message) {
            if (!finished && !ended) {
                call.sendMessage(message);
            }
        }

        @Override
        public synchronized void finish() {
            if (unsent != null) {
                abort();
            } else if (!finished && !ended) {
                finished = true;
                call.halfClose();
            }
        }

        @Override
        public synchronized void abort() {
            if (!ended) {
                ended = true;
                call.cancel("aborted", null);
            }
        }

        @Override
        public void onMessage(byte[] message) {
            listener.onMessage(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.getCode() == Status.Code.FAILED_PRECONDITION) {
                // The connection leads to another router. The next one looks the address up again.
                channel.shutdown();
            }
            listener.onEnd(end(status));
        }

        private synchronized End end(Status status) {
            ended = true;
            return switch (status.getCode()) {
                case OK -> End.COMPLETED;
                case FAILED_PRECONDITION, UNIMPLEMENTED -> End.UNSENT;
                default -> unsent == null ? End.BROKEN : End.UNSENT;
            };
        }
    }
}
