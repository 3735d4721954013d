package io.peerlink.client;

import java.util.Locale;

/**
 * Identifies a message by its conversation and its position in it. The text form is {@code alice~bob/17} or
 * {@code team/3}.
 *
 * @param conversation the group's name, or both peers' names in ascending order joined by {@code ~}. Status queries and
 *     {@link PeerLinkClient#markRead(MessageId)} also accept the other peer's name.
 * @param sequence the position in the conversation, starting at 1
 */
public record MessageId(String conversation, long sequence) {
    /**
     * Validates the id and converts the conversation to lower case.
     *
     * @throws PeerLinkException BAD_ID unless {@link #isLegal} accepts the arguments
     */
    public MessageId {
        if (!isLegal(conversation, sequence)) {
            throw bad(conversation + "/" + sequence);
        }
        conversation = conversation.toLowerCase(Locale.ROOT);
    }

    /**
     * Parses the text form {@code CONVERSATION/SEQUENCE}.
     *
     * @throws PeerLinkException BAD_ID if the text is not a message id
     */
    public static MessageId parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 1) {
            throw bad(text);
        }
        try {
            return new MessageId(text.substring(0, slash), Long.parseLong(text.substring(slash + 1)));
        } catch (NumberFormatException e) {
            throw bad(text);
        }
    }

    /** Returns true if the conversation is not empty and has no slash, and the sequence is at least 1. */
    public static boolean isLegal(String conversation, long sequence) {
        return !conversation.isEmpty() && conversation.indexOf('/') < 0 && sequence >= 1;
    }

    private static PeerLinkException bad(String text) {
        return new PeerLinkException(
                ErrorCode.BAD_ID,
                "'" + text + "' is not a message id",
                "Write CONVERSATION/SEQUENCE, for example alice~bob/17.",
                false);
    }

    @Override
    public String toString() {
        return conversation + "/" + sequence;
    }
}
