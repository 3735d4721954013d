package io.peerlink.client.inbox;

import io.peerlink.protocol.v1.Credit;
import java.util.Optional;

/**
 * The credit that an inbox owes the router, in deliveries and in body bytes.
 *
 * <p>A delivery's credit returns when it is confirmed. Its bytes return when the handler is done with it, so a program may hold more than
 * the byte limit before it confirms. Credit is granted in quarters of the limits. Guarded by the inbox.
 */
final class PrefetchCredit {
    private final int deliveriesMax;
    private final long bytesMax;
    private long waitingBytes;
    private int deliveriesToGrant;
    private long bytesToGrant;

    PrefetchCredit(int deliveriesMax, long bytesMax) {
        this.deliveriesMax = deliveriesMax;
        this.bytesMax = bytesMax;
    }

    /** Starts the accounting for a new stream, and returns the bytes that its subscription may grant. */
    long restart() {
        long free = bytesMax - waitingBytes;
        deliveriesToGrant = 0;
        // The last message may have overdrawn the limit.
        bytesToGrant = Math.min(0, free);
        return Math.max(0, free);
    }

    void received(long bodyBytes) {
        waitingBytes += bodyBytes;
    }

    void handled(long bodyBytes) {
        waitingBytes -= bodyBytes;
        bytesToGrant += bodyBytes;
    }

    void confirmed(int deliveries) {
        deliveriesToGrant += deliveries;
    }

    /** Returns true if enough credit has accumulated to justify a frame. */
    boolean isDue() {
        return deliveriesToGrant >= Math.max(1, deliveriesMax / 4) || bytesToGrant >= Math.max(1, bytesMax / 4);
    }

    Optional<Credit> take() {
        if (!isDue()) {
            return Optional.empty();
        }
        long bytes = Math.max(0, bytesToGrant);
        Credit credit = Credit.newBuilder()
                .setDeliveries(deliveriesToGrant)
                .setBytes(bytes)
                .build();
        deliveriesToGrant = 0;
        bytesToGrant -= bytes;
        return Optional.of(credit);
    }
}
