package io.peerlink.client;

/**
 * A range of inbox entries that this session will never receive, because another session of the same peer acknowledged
 * them and the routers no longer keep them. Reported to {@link ErrorListener#deliveryGap}.
 *
 * <p>Routers keep acknowledged entries for 24 hours, or for {@code retention.history} if that is shorter.
 * {@link PeerLinkClient#history} may still have the messages.
 *
 * @param firstInboxSequence the first missing entry
 * @param lastInboxSequence the last missing entry; entries are messages and receipts
 */
public record DeliveryGap(long firstInboxSequence, long lastInboxSequence) {
    /** Returns a human-readable description of the gap. */
    public String message() {
        return "this session missed inbox entries " + firstInboxSequence + " to " + lastInboxSequence
                + ": another session of the peer acknowledged them, and the routers no longer keep them";
    }
}
