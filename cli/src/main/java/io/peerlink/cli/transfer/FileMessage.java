package io.peerlink.cli.transfer;

import io.peerlink.client.HistoryMessage;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * A message of the file, with its place in its group.
 *
 * @param number its sequence on the routers
 */
record FileMessage(long line, long number, Line.Message message, Optional<MessageId> inReplyTo) {
    boolean isRetracted() {
        return message.content().isEmpty();
    }

    /** The messages of an erased user become retracted ones. */
    ImportedMessage imported(UserImport users) {
        String sender = users.sender(message.sender());
        if (isRetracted() || users.isErased(sender)) {
            return ImportedMessage.retracted(sender, message.sentAt());
        }
        Line.Content content = message.content().orElseThrow();
        ImportedMessage imported =
                ImportedMessage.bytes(sender, message.sentAt(), content.body().toByteArray(), content.contentType());
        for (Map.Entry<String, String> header : content.headers().entrySet()) {
            imported = imported.withHeader(header.getKey(), header.getValue());
        }
        return inReplyTo.map(imported::inReplyTo).orElse(imported);
    }

    /** Returns true if the stored message was imported with the same sender and time. Its content may differ. */
    boolean isSameAs(HistoryMessage stored, UserImport users) {
        return stored.isImported()
                && stored.sentAt().toEpochMilli() == message.sentAt().toEpochMilli()
                && users.peerName(message.sender()).equals(Optional.of(stored.from()));
    }

    /** Names the first part of the content that differs. Neither message may be retracted. */
    Optional<String> differenceFrom(HistoryMessage stored) {
        Line.Content content = message.content().orElseThrow();
        String type = content.contentType().isEmpty() ? OutgoingMessage.TEXT : content.contentType();
        if (!Arrays.equals(content.body().toByteArray(), stored.body())) {
            return Optional.of("another text or body");
        }
        if (!type.equals(stored.contentType())) {
            return Optional.of("another content_type");
        }
        if (!content.headers().equals(stored.headers())) {
            return Optional.of("other headers");
        }
        return Optional.of("another in_reply_to").filter(any -> !inReplyTo.equals(stored.inReplyTo()));
    }
}
