package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.transfer.file.FileMessage;
import io.peerlink.cli.transfer.file.Line;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.ImportedMessage;
import io.peerlink.client.OutgoingMessage;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates a file's messages for the routers, and compares them with stored ones. Stateless. */
final class FileMessages {
    private FileMessages() {}

    /** The messages of an erased user become retracted ones. */
    static ImportedMessage imported(FileMessage file, UserImport users) {
        String sender = users.sender(file.message().sender());
        if (file.isRetracted() || users.isErased(sender)) {
            return ImportedMessage.retracted(sender, file.message().sentAt()).inThread(file.thread());
        }
        Line.Content content = file.message().content().orElseThrow();
        ImportedMessage imported = ImportedMessage.bytes(
                sender, file.message().sentAt(), content.body().toByteArray(), content.contentType());
        for (Map.Entry<String, String> header : content.headers().entrySet()) {
            imported = imported.withHeader(header.getKey(), header.getValue());
        }
        for (Map.Entry<String, Set<String>> reaction : file.reactions().entrySet()) {
            imported = imported.withReaction(
                    reaction.getKey(),
                    reaction.getValue().stream().map(users::sender).toList());
        }
        imported = file.message().editedAt().map(imported::editedAt).orElse(imported);
        imported = file.inReplyTo().map(imported::inReplyTo).orElse(imported);
        return imported.inThread(file.thread())
                .mentioning(
                        file.message().mentions().stream().map(users::sender).toList());
    }

    /** Returns true if the stored message was imported with the same sender and time. Its content may differ. */
    static boolean isSameAs(FileMessage file, HistoryMessage stored, UserImport users) {
        return stored.isImported()
                && stored.sentAt().toEpochMilli() == file.message().sentAt().toEpochMilli()
                && users.isSender(file.message().sender(), stored.from());
    }

    /** Names the first part of the content that differs. Neither message may be retracted. */
    static Optional<String> difference(FileMessage file, HistoryMessage stored) {
        Line.Content content = file.message().content().orElseThrow();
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
        if (file.thread() != stored.thread().orElse(0)) {
            return Optional.of("another thread");
        }
        return file.inReplyTo().equals(stored.inReplyTo()) ? Optional.empty() : Optional.of("another in_reply_to");
    }

    /** Returns true if the stored message lacks some of the mentions or reactions. */
    static boolean hasMoreThan(FileMessage file, HistoryMessage stored) {
        return file.references()
                > stored.mentions().size()
                        + stored.reactions().stream()
                                .mapToLong(reaction -> reaction.count())
                                .sum();
    }
}
