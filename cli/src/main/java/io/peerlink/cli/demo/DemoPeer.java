package io.peerlink.cli.demo;

import io.peerlink.cli.local.Polling;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Receipt;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A demo peer that keeps its key in memory, and can disconnect and reconnect. */
final class DemoPeer implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Identity identity;

    private final Consumer<IncomingMessage> onMessage;
    private final Queue<Receipt> receipts = new ConcurrentLinkedQueue<>();
    private final AtomicInteger disconnections = new AtomicInteger();
    private List<String> servers;
    private PeerLinkClient client;

    /**
     * @param onMessage called for each message, before it is confirmed
     */
    DemoPeer(String name, List<String> servers, Consumer<IncomingMessage> onMessage) {
        this.identity = Identity.generate(name);
        this.servers = servers;
        this.onMessage = onMessage;
        this.client = attach();
    }

    private PeerLinkClient attach() {
        PeerLinkClient attaching = PeerLinkClient.builder()
                .servers(servers)
                .identity(identity)
                .connectTimeout(TIMEOUT)
                .agent("peerlink-demo")
                .connectionListener(event -> {
                    if (event instanceof ConnectionEvent.Lost) {
                        disconnections.incrementAndGet();
                    }
                })
                .build()
                .connect();
        attaching.onReceipt(receipts::add);
        attaching.subscribe(onMessage::accept);
        return attaching;
    }

    PeerLinkClient client() {
        return client;
    }

    /** Returns true if a receipt of this kind from this peer covers the message. */
    boolean hasReceipt(Receipt.Kind kind, String peer, io.peerlink.client.MessageId id) {
        return receipts.stream()
                .anyMatch(receipt -> receipt.kind() == kind && receipt.peer().equals(peer) && receipt.spans(id));
    }

    /** Confirms the received messages and disconnects. */
    void leave() {
        client.drain(TIMEOUT);
        client.close();
    }

    /** Reconnects with the same key. */
    void reconnect() {
        client = attach();
    }

    /** Reconnects to this router. */
    void moveTo(String address) {
        leave();
        servers = List.of(address);
        reconnect();
        disconnections.set(0);
    }

    /** Returns how often the peer has lost its connection since {@link #moveTo}. */
    int disconnections() {
        return disconnections.get();
    }

    /** Waits for a condition, and throws after a timeout. */
    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        Polling.until(what, TIMEOUT, condition);
    }

    @Override
    public void close() {
        client.close();
    }
}
