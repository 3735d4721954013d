package io.peerlink.server.edge.grpc.http2;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.peerlink.server.config.ServerConfig.Connections;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.limits.AcceptPacer;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.ConnectionLimiter;
import io.peerlink.server.edge.limits.DescriptorBudget;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import io.peerlink.server.edge.limits.KeyedRateLimiter;
import io.peerlink.server.edge.limits.TrustedProxies;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The event loops of the client port. They reject connections that exceed an address's limits before any TLS or HTTP/2 work.
 *
 * <p>gRPC has no hook for new connections, because its transport filters run after the handshake. Netty's acceptor registers each
 * connection with the worker group, so the check is done there. Every admitted connection gets a {@link FrameGuard}, and counts
 * towards the port's {@link AcceptPacer}.
 */
public final class ConnectionGate implements AutoCloseable {
    /** Shorter than other bursts: clients have no need to accumulate these tokens, and every new connection starts with a full bucket. */
    private static final int FRAMES_BURST_SECONDS = 2;

    /** An evicted connection penalizes its address only if it held this many bytes. A client that is merely slow holds less. */
    private static final int PENALTY_THRESHOLD_BYTES = 256 * 1024;

    /**
     * The number of tracked calls at which a connection is closed. It exceeds the concurrency limit, to allow for calls that HTTP/2
     * refused.
     */
    private static final int CALLS_MAX = 1_000;

    private final EventLoopGroup boss;
    private final EventLoopGroup worker;

    /** @param handshakes the threads that compute TLS handshakes */
    public ConnectionGate(ClientLimits clients, Connections limits, EdgeObserver observer, Executor handshakes) {
        boss = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("edge-accept", true), loops());
        worker = new Worker(clients, limits, observer, handshakes);
    }

    public EventLoopGroup boss() {
        return boss;
    }

    public EventLoopGroup worker() {
        return worker;
    }

    public static Class<? extends ServerChannel> channelType() {
        return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    private static IoHandlerFactory loops() {
        return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    @Override
    public void close() {
        boss.shutdownGracefully();
        worker.shutdownGracefully();
    }

    private static final class Worker extends MultiThreadIoEventLoopGroup {
        private final ConnectionLimiter limiter;
        private final DescriptorBudget descriptors;
        private final TrustedProxies headerSenders;
        private final int controlFramesPerSecond;
        private final int callsMax;
        private final long handshakeNanos;
        private final InboundBufferLimiter inboundBuffers;
        private final EdgeObserver observer;
        private final Executor handshakes;
        /** Created with the first connection, because gRPC does not reveal its listening channel. */
        private @Nullable AcceptPacer pacer;

        private Worker(ClientLimits clients, Connections limits, EdgeObserver observer, Executor handshakes) {
            // Use Netty's default thread count. Half as many is faster with many senders, but less fair when one of
            // them floods.
            super(0, new DefaultThreadFactory("edge", true), loops());
            this.limiter = clients.connections();
            this.descriptors = clients.descriptors();
            this.headerSenders = limits.proxyProtocol() ? clients.proxies() : new TrustedProxies(List.of());
            this.controlFramesPerSecond = limits.controlFramesPerSecond();
            this.callsMax = Math.max(CALLS_MAX, 2 * limits.calls());
            this.handshakeNanos = limits.handshakeTimeout().toNanos();
            this.inboundBuffers = clients.buffers();
            this.observer = observer;
            this.handshakes = handshakes;
        }

        @Override
        public ChannelFuture register(Channel channel) {
            SocketAddress remote = channel.remoteAddress();
            Runnable evict = () -> evict(channel, ConnectionCloseReason.UNATTACHED);
            Optional<ConnectionCloseReason> refusal = remote == null ? Optional.empty() : limiter.admit(remote, evict);
            if (refusal.isPresent()) {
                return refuse(channel, refusal.get());
            }
            Runnable release = () -> Optional.ofNullable(remote).ifPresent(limiter::closed);
            Optional<DescriptorBudget.Connection> descriptor =
                    descriptors.admit(() -> evict(channel, ConnectionCloseReason.DESCRIPTORS));
            if (descriptor.isEmpty()) {
                release.run();
                return refuse(channel, ConnectionCloseReason.DESCRIPTORS);
            }
            channel.closeFuture().addListener(closed -> {
                release.run();
                descriptor.get().closed();
            });
            guardFrames(channel, Optional.ofNullable(remote)).onIdle(descriptor.get()::setIdle);
            if (remote != null && headerSenders.isSourceOf(remote)) {
                channel.pipeline()
                        .addFirst(new ProxyHeaderDecoder(
                                client -> limiter.readmit(remote, client, evict), observer::connectionClosed));
            }
            ChannelFuture registered = super.register(channel);
            pacerOf(channel.parent()).accepted(channel.eventLoop());
            return registered;
        }

        private void evict(Channel channel, ConnectionCloseReason reason) {
            observer.connectionClosed(reason);
            channel.eventLoop().execute(() -> close(channel));
        }

        private ChannelFuture refuse(Channel channel, ConnectionCloseReason reason) {
            observer.connectionClosed(reason);
            channel.unsafe().closeForcibly();
            // Report success, because Netty would log each failure.
            return new DefaultChannelPromise(channel, GlobalEventExecutor.INSTANCE).setSuccess();
        }

        private AcceptPacer pacerOf(Channel port) {
            if (pacer == null) {
                pacer = new AcceptPacer(port.eventLoop(), port.config()::setAutoRead, handshakes);
            }
            return pacer;
        }

        private FrameGuard guardFrames(Channel channel, Optional<SocketAddress> remote) {
            Optional<Bucket> bucket = controlFramesPerSecond == 0
                    ? Optional.empty()
                    : Optional.of(KeyedRateLimiter.bucket(
                            controlFramesPerSecond, FRAMES_BURST_SECONDS, TimeMeter.SYSTEM_NANOTIME));
            InboundBufferLimiter.Connection bufferAccount =
                    inboundBuffers.open(() -> remote.flatMap(limiter::peer), bytes -> {
                        observer.connectionClosed(ConnectionCloseReason.HALF_REQUESTS);
                        if (bytes >= PENALTY_THRESHOLD_BYTES) {
                            remote.ifPresent(limiter::misbehaved);
                        }
                        channel.eventLoop().execute(() -> close(channel));
                    });
            Runnable onFlood = () -> {
                observer.connectionClosed(ConnectionCloseReason.CONTROL_FRAMES);
                remote.ifPresent(limiter::misbehaved);
            };
            OutboundFrameMonitor outboundFrames =
                    new OutboundFrameMonitor(observer::connectionClosed, observer::callRefused);
            FrameGuard guard = new FrameGuard(
                    bucket,
                    callsMax,
                    () -> remote.map(limiter::sessions).orElse(0),
                    bufferAccount,
                    onFlood,
                    outboundFrames);
            channel.pipeline().addFirst(new UploadHeartbeat(), new FrameGuard.Entry(guard));
            long since = System.nanoTime();
            channel.closeFuture().addListener(closed -> {
                bufferAccount.close();
                // gRPC closes the connection on a handshake timeout without reporting it.
                if (!guard.hasBegun() && System.nanoTime() - since >= handshakeNanos) {
                    observer.connectionClosed(ConnectionCloseReason.HANDSHAKE_TIMEOUT);
                }
            });
            return guard;
        }

        /** Closes from the head of the pipeline, which skips the graceful wait for calls and still notifies every handler. */
        private static void close(Channel channel) {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            // The pipeline is empty if the client has already closed the connection.
            if (first != null) {
                first.close();
            }
        }
    }
}
