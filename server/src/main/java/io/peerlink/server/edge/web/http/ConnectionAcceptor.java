package io.peerlink.server.edge.web.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.limits.AcceptPacer;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Applies the connection limits to each accepted socket, before TLS or HTTP spend anything on it, and
 * {@linkplain AcceptPacer paces} the port.
 *
 * <p>Vert.x reports a connection only after its TLS handshake. A transport is its one extension point that sees the
 * listening channel, so this class is the NIO transport with one more handler.
 */
public final class ConnectionAcceptor extends NioTransport implements Transport {
    private final AdapterContext context;
    private final Executor handshakes;
    private final List<Channel> listening = new CopyOnWriteArrayList<>();
    private final Map<EventLoop, ConnectionSweep> sweeps = new ConcurrentHashMap<>();

    /** @param handshakes the threads that compute TLS handshakes */
    public ConnectionAcceptor(AdapterContext context, Executor handshakes) {
        this.context = context;
        this.handshakes = handshakes;
    }

    @Override
    public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
        super.configure(config, domainSocket, bootstrap);
        bootstrap.handler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel port) {
                listening.add(port);
                port.pipeline()
                        .addLast(new Admission(
                                new AcceptPacer(port.eventLoop(), port.config()::setAutoRead, handshakes)));
            }
        });
    }

    private ConnectionSweep sweepOf(EventLoop loop) {
        return sweeps.computeIfAbsent(
                loop, _ -> new ConnectionSweep(loop, context.config().connections()));
    }

    /** Closes the port, but not its connections. */
    public void stopAccepting() {
        listening.forEach(Channel::close);
    }

    @Override
    public String name() {
        return "nio";
    }

    @Override
    public boolean available() {
        return true;
    }

    @Override
    public @Nullable Throwable unavailabilityCause() {
        return null;
    }

    @Override
    public NioTransport implementation() {
        return this;
    }

    private final class Admission extends ChannelInboundHandlerAdapter {
        private final AcceptPacer pacer;

        Admission(AcceptPacer pacer) {
            this.pacer = pacer;
        }

        @Override
        public void channelRead(ChannelHandlerContext listener, Object accepted) {
            Channel channel = (Channel) accepted;
            if (!WebConnection.admit(context, channel, ConnectionAcceptor.this::sweepOf)) {
                channel.unsafe().closeForcibly();
                return;
            }
            listener.fireChannelRead(channel);
            // Netty has now given the connection an event loop, or closed it.
            if (channel.isOpen()) {
                pacer.accepted(channel.eventLoop());
            }
        }
    }
}
