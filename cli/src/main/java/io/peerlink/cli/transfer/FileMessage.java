package io.peerlink.cli.transfer;

import io.peerlink.client.HistoryMessage;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A message of the file, with its place in its group.
 *
 * @param number its sequence on the routers
 * @param thread the number of its root; 0 if it is not a reply
 * @param reactions the users by key
 */
record FileMessage(
        long line,
        long number,
        Line.Message message,
        Optional<MessageId> inReplyTo,
        long thread,
        Map<String, Set<String>> reactions) {
    boolean isRetracted() {
        return message.content().isEmpty();
    }

    /** Returns the number of its mentions and reactions. */
    int references() {
        return message.mentions().size()
                + reactions.values().stream().mapToInt(Set::size).sum();
    }

    /**
     * The messages of an erased user become retracted ones.
     *
     * @param withEditTime false for routers before version 0.7.0
     */
    ImportedMessage imported(UserImport users, boolean withEditTime) {
        String sender = users.sender(message.sender());
        if (isRetracted() || users.isErased(sender)) {
            return ImportedMessage.retracted(sender, message.sentAt()).inThread(thread);
        }
        Line.Content content = message.content().orElseThrow();
        ImportedMessage imported =
                ImportedMessage.bytes(sender, message.sentAt(), content.body().toByteArray(), content.contentType());
        for (Map.Entry<String, String> header : content.headers().entrySet()) {
            imported = imported.withHeader(header.getKey(), header.getValue());
        }
        for (Map.Entry<String, Set<String>> reaction : reactions.entrySet()) {
            imported = imported.withReaction(
                    reaction.getKey(),
                    reaction.getValue().stream().map(users::sender).toList());
        }
        imported = message.editedAt()
                .filter(any -> withEditTime)
                .map(imported::editedAt)
                .orElse(imported);
        imported = inReplyTo.map(imported::inReplyTo).orElse(imported);
        return imported.inThread(thread)
                .mentioning(message.mentions().stream().map(users::sender).toList());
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
        if (thread != stored.thread().orElse(0)) {
            return Optional.of("another thread");
        }
        return Optional.of("another in_reply_to").filter(any -> !inReplyTo.equals(stored.inReplyTo()));
    }

    /** Returns true if the stored message lacks some of the mentions or reactions. */
    boolean hasMoreThan(HistoryMessage stored) {
        return references()
                > stored.mentions().size()
                        + stored.reactions().stream()
                                .mapToLong(reaction -> reaction.count())
                                .sum();
    }
}
