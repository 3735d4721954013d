package io.peerlink.client;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Tracks the delivery of one sent message. Obtain it from {@link PeerLinkClient#track}.
 *
 * <p>Receipts update the tracker while the client is subscribed. While one of its futures is incomplete, the client
 * also polls the message's status, so the future completes even without a subscription or after another session
 * consumed the receipt. {@link #states} and {@link #onChange} do not trigger polling; {@link PeerLinkClient#status}
 * returns the authoritative status.
 *
 * <p>Trackers are thread-safe. Callbacks run on the callback executor.
 */
public interface DeliveryTracker {
    /** Returns the id of the tracked message. */
    MessageId id();

    /** Returns a snapshot of each recipient's latest known state. Recipients without a known state are absent. */
    Map<String, Receipt.Kind> states();

    /**
     * Returns a future for the time at which {@code peer} acknowledged the message. The future fails with:
     *
     * <ul>
     *   <li>RECIPIENT_LEFT or MESSAGE_EXPIRED if the message will never be delivered to the peer;
     *   <li>MESSAGE_FAILED if the peer rejected it;
     *   <li>MESSAGE_CANCELLED if it was cancelled;
     *   <li>UNKNOWN_NAME if the peer is not a recipient, as for every message of a channel;
     *   <li>UNKNOWN_MESSAGE if the routers do not have the message;
     *   <li>CLIENT_CLOSED if the client is closed;
     *   <li>the router's error if it rejects this client permanently.
     * </ul>
     */
    CompletableFuture<Instant> delivered(String peer);

    /**
     * Returns a future for the time at which {@code peer} marked the message as read. It fails like {@link #delivered}.
     */
    CompletableFuture<Instant> read(String peer);

    /** Registers a listener that receives the peer's name and its new state for every later change. */
    void onChange(BiConsumer<String, Receipt.Kind> listener);

    /**
     * Returns a future for the name of the worker that confirmed this job. It fails with MESSAGE_FAILED if the job became a
     * dead letter, with NOT_A_QUEUE if the message is not a job, and otherwise like {@link #delivered}. After the dead letter
     * was retried, call this method again for the new outcome.
     */
    CompletableFuture<String> worker();

    /** Returns a snapshot of the known failures, by recipient or worker. */
    Map<String, Failure> failures();
}
