package io.peerlink.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A message that is sent at a later time. See {@link Schedules}.
 *
 * @param id unique among the sender's schedules
 * @param conversation the id of the conversation to which the message will be sent
 * @param dueAt the earliest time at which it is sent, by the leader's clock
 * @param state the current state
 * @param content the message while it waits. It is absent from the result of a send, and for a token without the scope {@code receive}.
 * @param message with SENT, the id that the message got
 * @param failure with FAILED, the reason
 * @param orderKey the {@linkplain OutgoingMessage#withOrderKey order key} of a job while it waits. It is absent from the result of a send.
 */
public record Schedule(
        long id,
        String conversation,
        Instant dueAt,
        State state,
        Optional<Content> content,
        Optional<MessageId> message,
        Optional<PeerLinkException> failure,
        Optional<String> orderKey) {
    /** The state of a schedule. All but SCHEDULED are final. */
    public enum State {
        /** The message waits for its time. */
        SCHEDULED,
        /** The message was sent. */
        SENT,
        /** The routers refused the message when it was due, its time to live had ended, or its credential was revoked. */
        FAILED,
        /** The sender, an operator or a queue's purge cancelled the schedule in time. */
        CANCELLED
    }

    /**
     * A summary of a waiting message.
     *
     * @param contentType its content type
     * @param bytes the size of its body
     * @param text the body, if it is text and is not sealed
     */
    public record Content(String contentType, int bytes, Optional<String> text) {}
}
