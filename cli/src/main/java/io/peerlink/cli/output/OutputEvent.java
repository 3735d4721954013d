package io.peerlink.cli.output;

import io.peerlink.cli.Failure;
import io.peerlink.client.Encryption;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.Receipt;
import java.time.Instant;
import java.util.Optional;

/**
 * An event that a command reports to the user, such as a received message or a receipt.
 *
 * <p>{@link Printer} renders each event as one line of text or JSON. For most events, the JSON {@code type} is the
 * record name in lower case, so renaming a record changes the output.
 */
public sealed interface OutputEvent {
    /**
     * A message came in.
     *
     * @param again whether it is known that it was here before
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

    /** A message of ours is safe on a majority. */
    record Sent(MessageId id, String to, int recipients) implements OutputEvent {}

    /**
     * One recipient's state of one message of ours changed.
     *
     * @param which tells people which messages it is about, as in " (bob/7)"; empty if they cannot but know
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
        /** About a message that is not a job and has not failed. */
        public StateChanged(MessageId id, Receipt.Kind kind, String peer, Instant at, String which) {
            this(id, kind, peer, at, which, Optional.empty(), false);
        }

        /** About the message that was just sent. */
        public StateChanged(MessageId id, Receipt.Kind kind, String peer, Instant at) {
            this(id, kind, peer, at, "");
        }
    }

    record Registered(String name) implements OutputEvent {}

    record GroupCreated(String group) implements OutputEvent {}

    record QueueCreated(String queue) implements OutputEvent {}

    /** Dead letters were retried or purged, as {@code what} says. */
    record DeadLettersChanged(String what, String queue, long count) implements OutputEvent {}

    /** A program ran for a job or a message. */
    record Handled(MessageId id, Result result, int attempt, String reason) implements OutputEvent {
        /** The name in lower case is the JSON type. */
        public enum Result {
            CONFIRMED,
            ATTEMPT_FAILED,
            REJECTED
        }
    }

    record Joined(String group) implements OutputEvent {}

    record Left(String group) implements OutputEvent {}

    /**
     * Something was done to a group or a peer.
     *
     * @param what past tense, as in "invited"
     * @param whom a peer; empty if it is about the group as a whole
     * @param group empty if it is about a peer alone
     */
    record Changed(String what, String whom, String group) implements OutputEvent {
        @Override
        public String toString() {
            String object = whom.isEmpty() ? group : whom;
            String place = whom.isEmpty() || group.isEmpty() ? "" : " (" + group + ")";
            return what + " " + object + place;
        }
    }

    /** A conversation was marked read by us. */
    record MarkedRead(String conversation) implements OutputEvent {}

    /** Another peer's key is the one that counts here from now on. */
    record KeyAccepted(String peer, String fingerprint) implements OutputEvent {}

    /**
     * Something went wrong.
     *
     * @param line the number of the piped line that asked for it, from 1; 0 if none did
     * @param to whom a message was for; empty if it is about something else
     */
    record Failed(Failure failure, int line, String to) implements OutputEvent {
        public Failed(Failure failure) {
            this(failure, 0, "");
        }
    }
}
