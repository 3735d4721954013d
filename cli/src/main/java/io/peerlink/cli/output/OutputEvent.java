package io.peerlink.cli.output;

import io.peerlink.cli.error.Failure;
import io.peerlink.client.Encryption;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An event that a command reports to the user, such as a received message or a receipt.
 *
 * <p>{@link Printer} renders each event as one line of text or JSON.
 */
public sealed interface OutputEvent {
    EventType type();

    /**
     * A message was received.
     *
     * @param again true if the message is known to be a redelivery
     */
    record Received(
            MessageId id,
            String sender,
            Optional<String> group,
            Instant sentAt,
            Encryption encryption,
            boolean again,
            Body body)
            implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.RECEIVED;
        }

        public static Received of(HistoryMessage message) {
            return new Received(
                    message.id(),
                    message.from(),
                    message.group(),
                    message.sentAt(),
                    message.encryption(),
                    false,
                    Body.of(message));
        }

        public static Received of(IncomingMessage message) {
            return new Received(
                    message.id(),
                    message.from(),
                    message.group(),
                    message.sentAt(),
                    message.encryption(),
                    message.redelivered(),
                    Body.of(message));
        }
    }

    /** A sent message is durable on a majority of routers. */
    record Sent(MessageId id, String to, int recipients) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.SENT;
        }
    }

    /**
     * The state of a sent message changed for one recipient.
     *
     * @param which identifies the messages in text output, as in " (bob/7)"; empty for the message that was just sent
     */
    record StateChanged(
            MessageId id,
            Receipt.Kind kind,
            String peer,
            Instant at,
            String which,
            Optional<io.peerlink.client.Failure> failure,
            boolean job)
            implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.of(kind);
        }

        /** Creates an event for a message that is not a job and has not failed. */
        public StateChanged(MessageId id, Receipt.Kind kind, String peer, Instant at, String which) {
            this(id, kind, peer, at, which, Optional.empty(), false);
        }

        /** Creates an event for the message that was just sent. */
        public StateChanged(MessageId id, Receipt.Kind kind, String peer, Instant at) {
            this(id, kind, peer, at, "");
        }
    }

    /**
     * An event without a record of its own.
     *
     * @param fields the JSON fields after {@code type}, as alternating names and values
     */
    record Described(EventType type, String text, List<Object> fields) implements OutputEvent {}

    record Registered(String name) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.REGISTERED;
        }
    }

    record GroupCreated(String group) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.GROUP_CREATED;
        }
    }

    record QueueCreated(String queue) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.QUEUE_CREATED;
        }
    }

    /** Dead letters were retried or purged, as {@code type} says. */
    record DeadLettersChanged(EventType type, String queue, long count) implements OutputEvent {}

    /** A program ran for a job or a message. */
    record Handled(MessageId id, Result result, int attempt, String reason) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.of(result);
        }

        public enum Result {
            CONFIRMED,
            ATTEMPT_FAILED,
            REJECTED
        }
    }

    record Joined(String group) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.JOINED;
        }
    }

    record Left(String group) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.LEFT_GROUP;
        }
    }

    /**
     * A group or a peer was changed.
     *
     * @param whom the affected peer; empty if the change concerns the whole group
     * @param group empty if the change concerns only a peer
     */
    record Changed(EventType type, String whom, String group) implements OutputEvent {
        @Override
        public String toString() {
            String object = whom.isEmpty() ? group : whom;
            String place = whom.isEmpty() || group.isEmpty() ? "" : " (" + group + ")";
            return type.verb() + " " + object + place;
        }
    }

    /** This peer marked a conversation as read. */
    record MarkedRead(String conversation) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.MARKED_READ;
        }
    }

    /** Another peer's key was pinned. */
    record KeyAccepted(String peer, String fingerprint) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.KEY_ACCEPTED;
        }
    }

    /**
     * A command failed.
     *
     * @param line the line of piped input that caused the failure, starting at 1; 0 if none did
     * @param to the recipient of the failed message; empty for other failures
     */
    record Failed(Failure failure, int line, String to) implements OutputEvent {
        @Override
        public EventType type() {
            return EventType.ERROR;
        }

        public Failed(Failure failure) {
            this(failure, 0, "");
        }
    }
}
