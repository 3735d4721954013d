package io.peerlink.client;

import java.time.Instant;
import java.util.Optional;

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
 * @param failure why the messages failed; also present if FAILED is reported as EXPIRED
 * @param job true if the conversation is a queue. Then {@code peer} is the worker that confirmed the jobs or made the last
 *     attempt, or the queue's name if no worker ended them.
 */
public record Receipt(
        Kind kind,
        String peer,
        String conversation,
        long fromSequence,
        long upToSequence,
        Instant at,
        Optional<Failure> failure,
        boolean job) {
    /** The state that a message has reached for one recipient. */
    public enum Kind {
        /** The recipient's client acknowledged the message. */
        DELIVERED,
        /** The recipient marked the message as read. */
        READ,
        /** The recipient left the group before delivery. This state is final. */
        LEFT,
        /** The message's time to live ended before delivery. This state is final. */
        EXPIRED,
        /**
         * The recipient rejected the message, or the job became a dead letter. This state is final unless the dead letter is
         * retried.
         */
        FAILED,
        /** The message was cancelled before delivery. This state is final. */
        CANCELLED
    }

    /** Returns true if the message is in this receipt's conversation and range. */
    public boolean spans(MessageId id) {
        return id.sequence() >= fromSequence && id.sequence() <= upToSequence && conversation.equals(id.conversation());
    }
}
