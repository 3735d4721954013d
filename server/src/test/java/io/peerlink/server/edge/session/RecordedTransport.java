package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.submit.OutcomeCallback;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A transport that is always writable and records what the router sends. */
final class RecordedTransport implements SessionTransport {
    final List<RouterFrame> sent = new CopyOnWriteArrayList<>();
    final AtomicInteger requested = new AtomicInteger();
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    @Nullable SocketAddress address;

    @Override
    public void write(RouterFrame frame) {
        sent.add(frame);
    }

    @Override
    public void close() {
        ended.complete(null);
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public void requestNext() {
        requested.incrementAndGet();
    }

    @Override
    public Executor executor() {
        return OutcomeCallback.DIRECT;
    }

    @Override
    public @Nullable SocketAddress remoteAddress() {
        return address;
    }

    @Override
    public ByteString channelBinding() {
        return ByteString.EMPTY;
    }
}
