package io.peerlink.server.edge.relay.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.edge.session.SessionTransport;
import java.net.SocketAddress;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A transport whose first frame has already been read, so that the first request for a frame must be skipped. */
final class FirstFrameRead implements SessionTransport {
    private final SessionTransport transport;
    private volatile boolean skipped;

    FirstFrameRead(SessionTransport transport) {
        this.transport = transport;
    }

    @Override
    public void requestNext() {
        if (skipped) {
            transport.requestNext();
        } else {
            skipped = true;
        }
    }

    @Override
    public void write(RouterFrame frame) {
        transport.write(frame);
    }

    @Override
    public void write(SharedFrame shared) {
        transport.write(shared);
    }

    @Override
    public void close() {
        transport.close();
    }

    @Override
    public boolean isWritable() {
        return transport.isWritable();
    }

    @Override
    public Executor executor() {
        return transport.executor();
    }

    @Override
    public boolean isProxied() {
        return transport.isProxied();
    }

    @Override
    public @Nullable SocketAddress remoteAddress() {
        return transport.remoteAddress();
    }

    @Override
    public ByteString channelBinding() {
        return transport.channelBinding();
    }

    @Override
    public boolean acceptsHeartbeats() {
        return transport.acceptsHeartbeats();
    }
}
