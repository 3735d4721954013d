package io.peerlink.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The authoritative delivery status of a message. See {@link PeerLinkClient#status}.
 *
 * @param id the message's id
 * @param sender the sender's name
 * @param log the Raft log entry that carried the message
 * @param sentAt the time at which the leader accepted the message
 * @param expiresAt the end of its time to live
 * @param recipients the status for each recipient, sorted by name. A job has one: the worker that ended it, or else the queue.
 * @param job present if the message is a job in a queue
 * @param retracted true if the message's content was removed
 */
public record MessageStatus(
        MessageId id,
        String sender,
        LogPlace log,
        Instant sentAt,
        Instant expiresAt,
        List<RecipientStatus> recipients,
        Optional<JobStatus> job,
        boolean retracted) {
    /** Copies the list. */
    public MessageStatus {
        recipients = List.copyOf(recipients);
    }

    /**
     * A position in the Raft log. Both values are 0 if the position was not recorded.
     *
     * @param term the term of the leader that wrote the entry
     * @param index the entry's index, which is the same on every router
     */
    public record LogPlace(long term, long index) {}

    /** The delivery state of a message for one recipient. */
    public enum State {
        /** The routers have stored the message, and the recipient has not acknowledged it yet. */
        SENT,
        /** The recipient acknowledged the message. */
        DELIVERED,
        /** The recipient marked the message as read. */
        READ,
        /** The recipient left the group before delivery. */
        LEFT,
        /** The message's time to live ended before delivery. */
        EXPIRED,
        /** The recipient rejected the message, or the job became a dead letter. */
        FAILED,
        /** The message was cancelled before the recipient acknowledged it. */
        CANCELLED
    }

    /**
     * The status of a message for one recipient.
     *
     * @param peer the recipient's name
     * @param state the current state
     * @param at the time at which the message reached that state
     * @param deliveredAt the time at which the recipient acknowledged the message; empty if it has not
     * @param failure why the message failed; also present if FAILED is reported as EXPIRED
     */
    public record RecipientStatus(
            String peer, State state, Instant at, Optional<Instant> deliveredAt, Optional<Failure> failure) {}
}
