package io.peerlink.cli.mcp;

import io.peerlink.cli.output.MessageLabels;
import io.peerlink.client.Encryption;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.Job;
import io.peerlink.client.MessageId;
import io.peerlink.client.Reaction;
import io.peerlink.text.BodyCharset;
import io.peerlink.text.StreamParameter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A common view of received messages, stored messages and jobs.
 *
 * @param size the body's size in bytes
 * @param text the body; empty unless it is readable and valid in its charset, without NUL characters
 */
record Envelope(
        MessageId id,
        String from,
        Optional<String> group,
        Instant sentAt,
        Optional<MessageId> inReplyTo,
        String contentType,
        Map<String, String> headers,
        Encryption encryption,
        int size,
        Optional<String> text,
        boolean retracted,
        boolean withheld,
        Optional<Instant> editedAt,
        List<Reaction> reactions,
        MessageLabels labels) {

    static Envelope of(IncomingMessage message) {
        byte[] body = message.body();
        return new Envelope(
                message.id(),
                message.from(),
                message.group(),
                message.sentAt(),
                message.inReplyTo(),
                message.contentType(),
                message.headers(),
                message.encryption(),
                body.length,
                text(message.contentType(), body, message.encryption()),
                false,
                false,
                message.editedAt(),
                List.of(),
                MessageLabels.of(message));
    }

    static Envelope of(HistoryMessage message) {
        byte[] body = message.body();
        return new Envelope(
                message.id(),
                message.from(),
                message.group(),
                message.sentAt(),
                message.inReplyTo(),
                message.contentType(),
                message.headers(),
                message.encryption(),
                body.length,
                text(message.contentType(), body, message.encryption()),
                message.isRetracted(),
                message.isWithheld(),
                message.editedAt(),
                message.reactions(),
                MessageLabels.of(message));
    }

    static Envelope of(Job job) {
        byte[] body = job.body();
        return new Envelope(
                job.id(),
                job.from(),
                Optional.empty(),
                job.sentAt(),
                job.inReplyTo(),
                job.contentType(),
                job.headers(),
                Encryption.NONE,
                body.length,
                text(job.contentType(), body, Encryption.NONE),
                false,
                false,
                Optional.empty(),
                List.of(),
                MessageLabels.NONE);
    }

    /** Returns true if the message is streamed, and was still growing when this copy was read. */
    boolean isOpen() {
        return StreamParameter.of(contentType).equals(Optional.of("open"));
    }

    boolean isAborted() {
        return StreamParameter.of(contentType).equals(Optional.of("aborted"));
    }

    private static Optional<String> text(String contentType, byte[] body, Encryption encryption) {
        return BodyCharset.decodeStrictly(contentType, body)
                .filter(text -> encryption.isReadable() && text.indexOf(0) < 0);
    }
}
