package io.peerlink.client;

import java.util.List;

/**
 * One page of a conversation's messages or changes, from {@link Timeline}.
 *
 * @param messages the messages in their current form
 * @param more true if another page follows in the direction of the query
 * @param revision the opaque argument for {@link Timeline#changes}
 * @param trimmedUpTo no message up to this sequence is stored any longer
 * @param next with {@code more}, the sequence to pass to {@link Timeline#before} or {@link Timeline#after} for the next page; otherwise 0, as for changes
 */
public record TimelinePage(List<HistoryMessage> messages, boolean more, String revision, long trimmedUpTo, long next) {
    /** Copies the list. */
    public TimelinePage {
        messages = List.copyOf(messages);
    }
}
