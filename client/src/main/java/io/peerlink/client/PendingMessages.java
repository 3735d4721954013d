package io.peerlink.client;

import java.util.List;

/**
 * A summary of the messages that a peer has not acknowledged. See {@link PeerLinkClient#pending}.
 *
 * @param count the number of messages; a lower bound if {@code more} is true
 * @param more true if the router stopped counting early
 * @param oldest the oldest of the messages
 */
public record PendingMessages(long count, boolean more, List<Entry> oldest) {
    /** Copies the list. */
    public PendingMessages {
        oldest = List.copyOf(oldest);
    }

    /**
     * One unacknowledged message.
     *
     * @param id the message's id
     * @param sender the sender's name
     */
    public record Entry(MessageId id, String sender) {}
}
