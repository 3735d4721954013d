package io.peerlink.client;

import java.util.List;

/**
 * One page of a conversation's history.
 *
 * @param messages the messages, oldest first
 * @param more true if there are older messages. To fetch them, pass the first message's sequence as {@code before} to
 *     {@link PeerLinkClient#history}.
 */
public record HistoryPage(List<HistoryMessage> messages, boolean more) {
    /** Copies the list. */
    public HistoryPage {
        messages = List.copyOf(messages);
    }
}
