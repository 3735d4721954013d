package io.peerlink.server.edge.grpc.http2;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.DefaultChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import io.peerlink.server.config.ServerConfig.Connections;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.ConnectionLimiter;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import io.peerlink.server.edge.limits.KeyedRateLimiter;
import io.peerlink.server.edge.limits.TrustedProxies;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * The event loops of the client port, which turn away connections beyond an address's limits before TLS or HTTP/2 spend anything on
 * them. gRPC has no hook for a new connection: its transport filters come after the handshake. Netty's acceptor hands each
 * connection to its event loop group, so the group is the place. Those that it lets in get a {@link FrameGuard}.
 */
public final class ConnectionGate implements AutoCloseable {
    /** Less than elsewhere: nobody has reason to save them up, and each connection begins with them. */
    private static final int FRAMES_BURST_SECONDS = 2;

    /** Of requests that have not arrived: more than somebody has who happens to be slow among many newcomers. */
    private static final int UNUSUAL_BYTES = 256 * 1024;

    /** Before a connection is closed for it: more than it may have at once, with some that HTTP/2 refused. */
    private static final int CALLS_MAX = 1_000;

    private final EventLoopGroup boss;
    private final EventLoopGroup worker;

    public ConnectionGate(ClientLimits clients, Connections limits, EdgeObserver observer) {
        boss = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("edge-accept", true), loops());
        worker = new Worker(clients, limits, observer);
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
        private final TrustedProxies headerSenders;
        private final int controlFramesPerSecond;
        private final int callsMax;
        private final long handshakeNanos;
        private final InboundBufferLimiter inboundBuffers;
        private final EdgeObserver observer;

        private Worker(ClientLimits clients, Connections limits, EdgeObserver observer) {
            // Netty's own number of threads. Half of it is quicker for many senders, but less fair beside one that
            // floods.
            super(0, new DefaultThreadFactory("edge", true), loops());
            this.limiter = clients.connections();
            this.headerSenders = limits.proxyProtocol() ? clients.proxies() : new TrustedProxies(List.of());
            this.controlFramesPerSecond = limits.controlFramesPerSecond();
            this.callsMax = Math.max(CALLS_MAX, 2 * limits.calls());
            this.handshakeNanos = limits.handshakeTimeout().toNanos();
            this.inboundBuffers = clients.buffers();
            this.observer = observer;
        }

        @Override
        public ChannelFuture register(Channel channel) {
            SocketAddress remote = channel.remoteAddress();
            Runnable evict = () -> {
                observer.turnedAway(ConnectionCloseReason.UNATTACHED);
                channel.eventLoop().execute(() -> close(channel));
            };
            Optional<ConnectionCloseReason> refusal = remote == null ? Optional.empty() : limiter.admit(remote, evict);
            if (refusal.isEmpty()) {
                if (remote != null) {
                    channel.closeFuture().addListener(closed -> limiter.closed(remote));
                }
                guardFrames(channel, Optional.ofNullable(remote));
                if (remote != null && headerSenders.isSourceOf(remote)) {
                    channel.pipeline()
                            .addFirst(new ProxyHeaderDecoder(
                                    client -> limiter.readmit(remote, client, evict), observer::turnedAway));
                }
                return super.register(channel);
            }
            observer.turnedAway(refusal.get());
            channel.unsafe().closeForcibly();
            // A failure would be a line in the log for each.
            return new DefaultChannelPromise(channel, GlobalEventExecutor.INSTANCE).setSuccess();
        }

        private void guardFrames(Channel channel, Optional<SocketAddress> remote) {
            Optional<Bucket> bucket = controlFramesPerSecond == 0
                    ? Optional.empty()
                    : Optional.of(KeyedRateLimiter.bucket(
                            controlFramesPerSecond, FRAMES_BURST_SECONDS, TimeMeter.SYSTEM_NANOTIME));
            InboundBufferLimiter.Connection half = inboundBuffers.open(() -> remote.flatMap(limiter::peer), bytes -> {
                observer.turnedAway(ConnectionCloseReason.HALF_REQUESTS);
                if (bytes >= UNUSUAL_BYTES) {
                    remote.ifPresent(limiter::misbehaved);
                }
                channel.eventLoop().execute(() -> close(channel));
            });
            Runnable onFlood = () -> {
                observer.turnedAway(ConnectionCloseReason.CONTROL_FRAMES);
                remote.ifPresent(limiter::misbehaved);
            };
            OutboundFrameMonitor outboundFrames = new OutboundFrameMonitor(observer::turnedAway, observer::callRefused);
            FrameGuard guard = new FrameGuard(bucket, callsMax, half, onFlood, outboundFrames);
            channel.pipeline().addFirst(new UploadHeartbeat(), new FrameGuard.Entry(guard));
            long since = System.nanoTime();
            channel.closeFuture().addListener(closed -> {
                half.close();
                // gRPC closes it then, and tells nobody.
                if (!guard.hasBegun() && System.nanoTime() - since >= handshakeNanos) {
                    observer.turnedAway(ConnectionCloseReason.HANDSHAKE_TIMEOUT);
                }
            });
        }

        /** From the front, where nothing waits for the calls to end, and everything behind hears of it. */
        private static void close(Channel channel) {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            // Its client may have closed it meanwhile.
            if (first != null) {
                first.close();
            }
        }
    }
}
