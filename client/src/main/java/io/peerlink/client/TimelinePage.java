package io.peerlink.client;

import java.util.List;

/**
 * One page of a conversation's messages or changes, from {@link Timeline}.
 *
 * @param messages the messages in their current form
 * @param more true if another page follows in the direction of the query
 * @param revision the opaque argument for {@link Timeline#changes}; empty until every router runs version 0.4.0
 * @param trimmedUpTo no message up to this sequence is stored any longer
 */
public record TimelinePage(List<HistoryMessage> messages, boolean more, String revision, long trimmedUpTo) {
    /** Copies the list. */
    public TimelinePage {
        messages = List.copyOf(messages);
    }
}
