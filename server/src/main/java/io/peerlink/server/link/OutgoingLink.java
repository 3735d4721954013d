package io.peerlink.server.link;

import io.peerlink.relay.v1.LinkHello;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.tunnel.Tunnel;
import io.peerlink.statemachine.MemoryBudget;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The side of a link that opened it. It sends messages and requests, and receives acknowledgements and responses. Thread-safe. */
final class OutgoingLink implements Tunnel.Listener {
    /** The link drops messages while this much is unacknowledged. That also bounds the receiver's queue. */
    private static final long BACKLOG_BYTES_MAX = MemoryBudget.shrink(16 << 20);

    private final Member router;
    private final LinkThread thread;
    private final Runnable onOpened;
    private final AtomicLong backlog = new AtomicLong();
    private final AtomicLong requestIds = new AtomicLong();
    private final Map<Long, CompletableFuture<LinkMessage>> requests = new ConcurrentHashMap<>();
    private volatile @Nullable Tunnel tunnel;
    private volatile long heardNanos;
    private volatile boolean accepted;
    private volatile boolean ended;

    OutgoingLink(Member router, LinkThread thread, Runnable onOpened) {
        this.router = router;
        this.thread = thread;
        this.onOpened = onOpened;
        this.heardNanos = thread.nanoTime();
    }

    /** Link thread only. */
    void dial(Tunnel.Dialer dialer, LinkHello hello) {
        tunnel = dialer.open(
                router, LinkMessage.newBuilder().setHello(hello).build().toByteArray(), this);
    }

    Member router() {
        return router;
    }

    boolean isOpen() {
        return accepted && !ended;
    }

    boolean hasEnded() {
        return ended;
    }

    long silentNanos() {
        return thread.nanoTime() - heardNanos;
    }

    long backlogBytes() {
        return backlog.get();
    }

    /** Returns false if the message was dropped. */
    boolean send(LinkMessage.Builder message) {
        if (!isOpen() || backlog.get() >= BACKLOG_BYTES_MAX) {
            return false;
        }
        byte[] bytes = message.build().toByteArray();
        backlog.addAndGet(IncomingLink.cost(bytes));
        Objects.requireNonNull(tunnel).send(bytes);
        return true;
    }

    CompletableFuture<LinkMessage> request(LinkMessage.Builder message) {
        long id = requestIds.incrementAndGet();
        CompletableFuture<LinkMessage> response = new CompletableFuture<>();
        requests.put(id, response);
        if (!send(message.setRequestId(id))) {
            complete(id, LinkMessage.getDefaultInstance());
        }
        return response;
    }

    private void complete(long id, LinkMessage response) {
        CompletableFuture<LinkMessage> request = requests.remove(id);
        if (request != null) {
            request.complete(response);
        }
    }

    @Override
    public void onMessage(byte[] bytes) {
        LinkMessage message = IncomingLink.parse(bytes);
        heardNanos = thread.nanoTime();
        if (message.hasHello()) {
            thread.execute(() -> {
                accepted = true;
                onOpened.run();
            });
        } else if (message.hasAcknowledged()) {
            backlog.addAndGet(-message.getAcknowledged());
        } else {
            complete(message.getRequestId(), message);
        }
    }

    @Override
    public void onEnd(Tunnel.End end) {
        ended = true;
        thread.execute(() -> requests.keySet().forEach(id -> complete(id, LinkMessage.getDefaultInstance())));
    }

    void close() {
        onEnd(Tunnel.End.BROKEN);
        Objects.requireNonNull(tunnel).abort();
    }
}
