package io.peerlink.server.edge.web.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.peerlink.server.edge.SilentCrowd;
import io.vertx.core.net.TcpConfig;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

final class ConnectionAcceptorTest {
    private final SilentCrowd crowd = new SilentCrowd();

    @Test
    void pacesThePortWithoutWaitingForSilentClients() throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        try {
            ServerBootstrap bootstrap = new ServerBootstrap().group(loops).channel(NioServerSocketChannel.class);
            new ConnectionAcceptor(SilentCrowd.context(), Runnable::run).configure(new TcpConfig(), false, bootstrap);
            assertPaced(bootstrap);
        } finally {
            loops.shutdownGracefully();
        }
    }

    private void assertPaced(ServerBootstrap bootstrap) throws Exception {
        Channel port = bootstrap
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {}
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        ChannelInboundHandlerAdapter observer = new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext handler, Object connection) {
                handler.fireChannelRead(connection);
                crowd.accepted(port.config().isAutoRead());
            }
        };
        port.eventLoop().submit(() -> port.pipeline().addFirst(observer)).sync();
        crowd.assertPaced(port.localAddress());
    }
}
