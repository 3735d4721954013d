package io.peerlink.client.session;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Notes when bytes last arrived on a connection. It reads in front of TLS and HTTP/2, because one of their frames takes 2 seconds at
 * 64 kbit/s. Thread-safe.
 */
@ChannelHandler.Sharable
final class LinkActivity extends ChannelInboundHandlerAdapter {
    private volatile long lastReadNanos = System.nanoTime();

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        lastReadNanos = System.nanoTime();
        context.fireChannelRead(message);
    }

    /** Returns a duration, because a session can have another clock than the JVM's. */
    long quietNanos() {
        return System.nanoTime() - lastReadNanos;
    }
}
