package io.peerlink.client;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Follows one sent message. Receipts update it while the client is subscribed. While one of its futures is open, the client also polls the
 * message's status, so the future completes without a subscription or after another session took the receipt. {@link #states} and
 * {@link #onChange} alone cause no polling; for the full truth ask {@link PeerLinkClient#status}.
 * Thread-safe. Callbacks run on the callback executor.
 */
public interface DeliveryTracker {
    /** The message. */
    MessageId id();

    /** The latest state by peer; a peer nothing was heard of is absent. A snapshot. */
    Map<String, Receipt.Kind> states();

    /**
     * When {@code peer} confirmed the message. Fails with RECIPIENT_LEFT or MESSAGE_EXPIRED if it never will, with UNKNOWN_NAME
     * if the peer is not a recipient, with UNKNOWN_MESSAGE if the routers do not have the message, with CLIENT_CLOSED
     * at close, and with the refusal if the routers refuse this client for good.
     */
    CompletableFuture<Instant> delivered(String peer);

    /** When {@code peer} marked it read; fails like {@link #delivered}. */
    CompletableFuture<Instant> read(String peer);

    /** Calls {@code listener} with (peer, new state) for every change from now on. */
    void onChange(BiConsumer<String, Receipt.Kind> listener);
}
