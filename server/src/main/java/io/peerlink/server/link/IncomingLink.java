package io.peerlink.server.link;

import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.relay.v1.LinkHello;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.List;

/** The side of a link that accepted it. It passes messages to the handlers and acknowledges them. Its state is confined to the link thread. */
final class IncomingLink implements Tunnel.Listener {
    /** The link acknowledges each status, and otherwise this many bytes at a time. */
    static final int ACKNOWLEDGE_BYTES = 64 * 1024;

    /** The approximate memory of a queued message in addition to its content. */
    private static final int MESSAGE_OVERHEAD_BYTES = 128;

    private final String router;
    private final Tunnel tunnel;
    private final LinkThread thread;
    private final List<LinkHandler> handlers;
    private volatile long heardNanos;
    private long handledBytes;
    private boolean open;

    IncomingLink(String router, Tunnel tunnel, LinkThread thread, List<LinkHandler> handlers) {
        this.router = router;
        this.tunnel = tunnel;
        this.thread = thread;
        this.handlers = handlers;
    }

    static int cost(byte[] message) {
        return message.length + MESSAGE_OVERHEAD_BYTES;
    }

    static LinkMessage parse(byte[] message) {
        try {
            return LinkMessage.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("another router sent a malformed message", e);
        }
    }

    String router() {
        return router;
    }

    void accept(LinkHello own) {
        open = true;
        heardNanos = thread.nanoTime();
        send(LinkMessage.newBuilder().setHello(own));
    }

    long silentNanos() {
        return thread.nanoTime() - heardNanos;
    }

    @Override
    public void onMessage(byte[] bytes) {
        heardNanos = thread.nanoTime();
        thread.execute(() -> handle(bytes));
    }

    private void handle(byte[] bytes) {
        if (!open) {
            return;
        }
        LinkMessage message = parse(bytes);
        handledBytes += cost(bytes);
        if (message.hasStatus() || handledBytes >= ACKNOWLEDGE_BYTES) {
            send(LinkMessage.newBuilder().setAcknowledged(handledBytes));
            handledBytes = 0;
        }
        for (LinkHandler handler : handlers) {
            handler.onMessage(router, message, response -> send(response.setRequestId(message.getRequestId())));
        }
    }

    private void send(LinkMessage.Builder message) {
        tunnel.send(message.build().toByteArray());
    }

    @Override
    public void onEnd(Tunnel.End end) {
        thread.execute(this::close);
    }

    void close() {
        tunnel.abort();
        if (open) {
            open = false;
            handlers.forEach(handler -> handler.onLost(router));
        }
    }
}
