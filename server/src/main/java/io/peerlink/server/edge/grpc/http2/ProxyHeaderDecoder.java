package io.peerlink.server.edge.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.peerlink.server.edge.ConnectionCloseReason;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Removes the PROXY protocol header from the start of a trusted proxy's connection, ahead of TLS.
 *
 * <p>The header is optional, because routers and tools on the proxy's machine connect without one.
 */
final class ProxyHeaderDecoder extends ByteToMessageDecoder {
    private final Function<InetSocketAddress, Optional<ConnectionCloseReason>> admit;
    private final Consumer<ConnectionCloseReason> onRefused;
    private boolean refused;

    /** @param admit gets the client's address, and returns the reason if the connection must be closed */
    ProxyHeaderDecoder(
            Function<InetSocketAddress, Optional<ConnectionCloseReason>> admit,
            Consumer<ConnectionCloseReason> onRefused) {
        this.admit = admit;
        this.onRefused = onRefused;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (refused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        ProxyHeader header = ProxyHeaderParser.parse(
                ByteBufUtil.getBytes(in, in.readerIndex(), Math.min(in.readableBytes(), ProxyHeader.BYTES_MAX)));
        if (header instanceof ProxyHeader.Incomplete) {
            return;
        }
        Optional<ConnectionCloseReason> refusal = Optional.empty();
        switch (header) {
            case ProxyHeader.Complete complete -> {
                in.skipBytes(complete.length());
                refusal = complete.client().flatMap(admit);
            }
            case ProxyHeader.Invalid _ -> refusal = Optional.of(ConnectionCloseReason.PROTOCOL_ERROR);
            default -> {}
        }
        if (refusal.isPresent()) {
            refused = true;
            in.skipBytes(in.readableBytes());
            onRefused.accept(refusal.get());
            context.close();
        } else {
            // Passes the remaining bytes on.
            context.pipeline().remove(this);
        }
    }
}
