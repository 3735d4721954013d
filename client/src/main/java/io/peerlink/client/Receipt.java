package io.peerlink.client;

import java.time.Instant;

/**
 * Reports a state change of the messages that this peer sent in {@code conversation} with {@code fromSequence <=
 * sequence <= upToSequence}. LEFT and EXPIRED are final for a recipient: a later DELIVERED or READ range that spans
 * such a message does not apply to it.
 *
 * @param kind the new state
 * @param peer the recipient
 * @param conversation the conversation's id
 * @param fromSequence the lowest message sequence, inclusive
 * @param upToSequence the highest message sequence, inclusive
 * @param at the time of the change, by the leader's clock
 */
public record Receipt(Kind kind, String peer, String conversation, long fromSequence, long upToSequence, Instant at) {
    /** The state that a message has reached for one recipient. */
    public enum Kind {
        /** The recipient's client acknowledged the message. */
        DELIVERED,
        /** The recipient marked the message as read. */
        READ,
        /** The recipient left the group before delivery. This state is final. */
        LEFT,
        /** The message's time to live ended before delivery. This state is final. */
        EXPIRED
    }

    /** Returns true if the message is in this receipt's conversation and range. */
    public boolean spans(MessageId id) {
        return id.sequence() >= fromSequence && id.sequence() <= upToSequence && conversation.equals(id.conversation());
    }
}
