package io.peerlink.client.session;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Records when bytes last arrived on a connection. It sits before the TLS and HTTP/2 handlers, because one of their frames takes 2 seconds
 * at 64 kbit/s. Thread-safe.
 */
@ChannelHandler.Sharable
final class LinkActivity extends ChannelInboundHandlerAdapter {
    private volatile long lastReadNanos = System.nanoTime();

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        lastReadNanos = System.nanoTime();
        context.fireChannelRead(message);
    }

    /** Returns the time since the last read. It is a duration because a session's clock may differ from the JVM's. */
    long quietNanos() {
        return System.nanoTime() - lastReadNanos;
    }
}
