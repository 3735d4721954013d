package io.peerlink.server.edge.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends an HTTP/2 PING while a client uploads slowly and the router has nothing else to send.
 *
 * <p>The client's own pings queue behind its upload, so it could not otherwise tell a slow link from a dead router. The handler
 * reads in front of TLS, because one record takes 2 seconds at 64 kbit/s. Runs on the connection's event loop.
 */
final class UploadHeartbeat extends ChannelDuplexHandler {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The minimum upload that triggers a heartbeat. It exceeds a client's pings, which must not make a stuck session look alive. */
    private static final int BYTES_MIN = 512;

    /** The payload of gRPC's own keepalive pings. It logs a warning for the acknowledgement of any other. */
    private static final long PAYLOAD = 0xDEAD;

    private long unansweredBytes;
    private long unansweredSinceNanos;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        long now = System.nanoTime();
        if (unansweredBytes == 0) {
            unansweredSinceNanos = now;
        }
        unansweredBytes += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        context.fireChannelRead(message);
        if (unansweredBytes >= BYTES_MIN
                && now - unansweredSinceNanos >= INTERVAL_NANOS
                && context.channel().isWritable()) {
            ping(context.pipeline().context(Http2ConnectionHandler.class));
        }
    }

    private static void ping(@Nullable ChannelHandlerContext http2) {
        if (http2 != null) {
            ((Http2ConnectionHandler) http2.handler()).encoder().writePing(http2, false, PAYLOAD, http2.newPromise());
            http2.flush();
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes && bytes.isReadable()) {
            unansweredBytes = 0;
        }
        context.write(message, promise);
    }
}
