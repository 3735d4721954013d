package io.peerlink.server.edge.web.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.peerlink.server.edge.api.AdapterContext;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Applies the connection limits to each accepted socket, before TLS or HTTP spend anything on it.
 *
 * <p>Vert.x reports a connection only after its TLS handshake. A transport is its one extension point that sees the
 * listening channel, so this class is the NIO transport with one more handler.
 */
public final class ConnectionAcceptor extends NioTransport implements Transport {
    private final AdapterContext context;
    private final List<Channel> listening = new CopyOnWriteArrayList<>();

    public ConnectionAcceptor(AdapterContext context) {
        this.context = context;
    }

    @Override
    public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
        super.configure(config, domainSocket, bootstrap);
        bootstrap.handler(new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext listener) {
                listening.add(listener.channel());
            }

            @Override
            public void channelRead(ChannelHandlerContext listener, Object accepted) {
                Channel channel = (Channel) accepted;
                if (WebConnection.admit(context, channel)) {
                    listener.fireChannelRead(channel);
                } else {
                    channel.unsafe().closeForcibly();
                }
            }
        });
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
}
