package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.SendReceipt;
import io.peerlink.client.identity.Identity;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A test peer: an SDK client that records its messages and every error that its application would see. It can disconnect and reconnect.
 * Only one thread may send at a time.
 */
public final class TestPeer implements AutoCloseable {

    private final Identity identity;
    private final List<String> servers;
    private final RouterTrust trust;
    private final DeliveryLedger ledger;
    private final Map<String, Integer> nextNumbers = new ConcurrentHashMap<>();
    private final Queue<CompletableFuture<?>> sends = new ConcurrentLinkedQueue<>();
    private final Queue<IncomingMessage> messages = new ConcurrentLinkedQueue<>();
    private final Queue<Receipt> receipts = new ConcurrentLinkedQueue<>();
    private final Queue<ConnectionEvent> events = new ConcurrentLinkedQueue<>();
    private final Queue<String> troubles = new ConcurrentLinkedQueue<>();
    private PeerLinkClient client;

    public TestPeer(String name, List<String> servers, DeliveryLedger ledger) {
        this(name, servers, RouterTrust.plainText(), ledger);
    }

    TestPeer(String name, List<String> servers, RouterTrust trust, DeliveryLedger ledger) {
        this.trust = trust;
        this.identity = Identity.generate(name);
        this.servers = servers;
        this.ledger = ledger;
        this.client = attach();
    }

    private PeerLinkClient attach() {
        PeerLinkClient attaching = PeerLinkClient.builder()
                .servers(servers)
                .trust(trust)
                .identity(identity)
                .connectTimeout(PATIENCE)
                .connectionListener(this::onEvent)
                .errorListener(new TroubleListener())
                .agent("integration-test")
                .build()
                .connect();
        attaching.onReceipt(this::onReceipt);
        attaching.subscribe(this::onMessage);
        return attaching;
    }

    private void onMessage(IncomingMessage message) {
        ledger.presented(name(), message);
        messages.add(message);
    }

    private void onReceipt(Receipt receipt) {
        ledger.receipt(name(), receipt);
        receipts.add(receipt);
    }

    private void onEvent(ConnectionEvent event) {
        events.add(event);
        if (event instanceof ConnectionEvent.Refused refused) {
            troubles.add("refused: " + refused.error());
        }
    }

    private final class TroubleListener implements ErrorListener {
        @Override
        public void handlerFailed(IncomingMessage message, Throwable error) {
            troubles.add("handler failed for " + message.id() + ": " + error);
        }

        @Override
        public void failed(PeerLinkException error) {
            troubles.add("error event: " + error);
        }
    }

    public String name() {
        return identity.name();
    }

    public PeerLinkClient client() {
        return client;
    }

    /** Sends the next numbered message to a peer or group. */
    public CompletableFuture<SendReceipt> send(String to) {
        int number = nextNumbers.merge(to, 1, Integer::sum) - 1;
        CompletableFuture<SendReceipt> sent = client.sendAsync(OutgoingMessage.text(to, String.valueOf(number)));
        sends.add(sent.whenComplete((receipt, failure) -> onOutcome(to, number, receipt, failure)));
        return sent;
    }

    private void onOutcome(String to, int number, @Nullable SendReceipt receipt, @Nullable Throwable failure) {
        if (receipt != null) {
            ledger.acknowledged(name(), to, number, receipt);
        } else {
            troubles.add("send " + number + " to " + to + " failed: " + failure);
        }
    }

    /** Sends the next numbered message and waits for its outcome. */
    public MessageId sent(String to) {
        return send(to).join().id();
    }

    /** Waits until every send has succeeded or failed. */
    void awaitOutcomes() {
        CompletableFuture.allOf(sends.toArray(new CompletableFuture<?>[0]))
                .exceptionally(failure -> null)
                .join();
    }

    /** Returns the received messages, in order. */
    public List<MessageId> messages() {
        return messages.stream().map(IncomingMessage::id).toList();
    }

    public boolean hasReceipt(Receipt.Kind kind, String peer, MessageId id) {
        return receipts.stream()
                .anyMatch(receipt -> receipt.kind() == kind && receipt.peer().equals(peer) && receipt.spans(id));
    }

    /** Returns all connection events so far. */
    List<ConnectionEvent> events() {
        return List.copyOf(events);
    }

    /** Returns how often the client lost its connection to the leader. */
    public long losses() {
        return events.stream()
                .filter(event -> event instanceof ConnectionEvent.Lost)
                .count();
    }

    /** Returns the errors that an application would see: failed sends, error events and refusals. */
    public List<String> troubles() {
        return List.copyOf(troubles);
    }

    /** Drains the client and disconnects. */
    public void leave() {
        assertThat(client.drain(PATIENCE)).as("drained").isTrue();
        client.close();
    }

    /** Reconnects with the same key. */
    public void reconnect() {
        client = attach();
    }

    @Override
    public void close() {
        client.close();
    }
}
