package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.ErrorMapper;
import io.peerlink.protocol.v1.AcceptedSchedule;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.text.BodyCharset;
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
    /** Creates a schedule without an order key. */
    public Schedule(
            long id,
            String conversation,
            Instant dueAt,
            State state,
            Optional<Content> content,
            Optional<MessageId> message,
            Optional<PeerLinkException> failure) {
        this(id, conversation, dueAt, state, content, message, failure, Optional.empty());
    }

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

    static Schedule of(AcceptedSchedule accepted) {
        // A send that repeats an idempotency key can name a schedule that has ended.
        State state = accepted.getCancelled() ? State.CANCELLED : State.SCHEDULED;
        if (accepted.hasError()) {
            state = State.FAILED;
        } else if (accepted.getSequence() > 0) {
            state = State.SENT;
        }
        return new Schedule(
                accepted.getSchedule(),
                accepted.getConversation(),
                Instant.ofEpochMilli(accepted.getDueAtMs()),
                state,
                Optional.empty(),
                state == State.SENT
                        ? Optional.of(new MessageId(accepted.getConversation(), accepted.getSequence()))
                        : Optional.empty(),
                state == State.FAILED ? Optional.of(ErrorMapper.of(accepted.getError())) : Optional.empty());
    }

    static Schedule of(ScheduledMessage scheduled) {
        State state = switch (scheduled.getState()) {
            case SCHEDULE_PENDING, SCHEDULE_STATE_UNSPECIFIED, UNRECOGNIZED -> State.SCHEDULED;
            case SCHEDULE_SENT -> State.SENT;
            case SCHEDULE_FAILED -> State.FAILED;
            case SCHEDULE_CANCELLED -> State.CANCELLED;
        };
        return new Schedule(
                scheduled.getSchedule(),
                scheduled.getConversation(),
                Instant.ofEpochMilli(scheduled.getDueAtMs()),
                state,
                Optional.of(scheduled.getMessage())
                        .filter(message -> message.getBodiesCount() > 0)
                        .map(Schedule::content),
                state == State.SENT
                        ? Optional.of(new MessageId(scheduled.getConversation(), scheduled.getSequence()))
                        : Optional.empty(),
                scheduled.hasError() ? Optional.of(ErrorMapper.of(scheduled.getError())) : Optional.empty(),
                Optional.of(scheduled.getOrderKey()).filter(key -> !key.isEmpty()));
    }

    private static Content content(Messages message) {
        String type = message.getContentType().isEmpty() ? OutgoingMessage.TEXT : message.getContentType();
        byte[] body = message.getBodies(0).toByteArray();
        return new Content(
                type,
                body.length,
                type.equals(Opener.SEALED) ? Optional.empty() : BodyCharset.decodeStrictly(type, body));
    }
}
