package io.peerlink.server.edge.grpc.http2;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.peerlink.server.edge.SilentCrowd;
import io.peerlink.server.edge.api.AdapterContext;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

final class ConnectionGateTest {
    private final SilentCrowd crowd = new SilentCrowd();

    @Test
    void pacesThePortWithoutWaitingForSilentClients() throws Exception {
        AdapterContext context = SilentCrowd.context();
        try (ConnectionGate gate = new ConnectionGate(
                context.limits(), context.config().connections(), context.observer(), Runnable::run)) {
            assertPaced(new ServerBootstrap().group(gate.boss(), gate.worker()).channel(ConnectionGate.channelType()));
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
