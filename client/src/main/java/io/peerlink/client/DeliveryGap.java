package io.peerlink.client;

/**
 * Inbox entries that this session will never receive. Another session of the same peer confirmed them, and the routers no longer keep them.
 *
 * <p>The routers keep confirmed entries for 24 hours, or for {@code retention.history} if that is shorter. {@link PeerLinkClient#history}
 * may still have the messages.
 *
 * @param firstInboxSequence the first missing entry
 * @param lastInboxSequence the last missing entry; entries are messages and receipts
 */
public record DeliveryGap(long firstInboxSequence, long lastInboxSequence) {
    /** Describes the gap in a sentence. */
    public String message() {
        return "this session missed inbox entries " + firstInboxSequence + " to " + lastInboxSequence
                + ": another session of the peer confirmed them, and the routers no longer keep them";
    }
}
