package io.peerlink.server.edge.protocol;

import static io.peerlink.text.FieldLimits.IMPORTED_REFERENCES_MAX;
import static io.peerlink.text.FieldLimits.MENTIONS_MAX;
import static io.peerlink.text.FieldLimits.REACTION_KEYS_MAX;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ImportKey;
import io.peerlink.protocol.v1.ImportMark;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportMessagesResponse;
import io.peerlink.protocol.v1.ImportedMessage;
import io.peerlink.protocol.v1.ImportedReaction;
import io.peerlink.protocol.v1.PutImportMarksRequest;
import io.peerlink.protocol.v1.Send;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Validates imports and builds their commands. Invalid input throws {@link RouterException}, whose message names the position of the fault. */
public final class ImportMapper {
    public static final int BYTES_MAX = 1 << 20;
    private static final int MESSAGES_MAX = 1_000;
    private static final int MARK_FIELDS_MAX = 16;
    /** Allows for a wrong time zone, but not for a wrong unit. */
    private static final long AHEAD_MS_MAX = Duration.ofDays(1).toMillis();

    private final ServerConfig.Limits limits;
    private final BooleanSupplier storageLow;
    private final LongSupplier clockMs;

    ImportMapper(ServerConfig.Limits limits, BooleanSupplier storageLow, LongSupplier clockMs) {
        this.limits = limits;
        this.storageLow = storageLow;
        this.clockMs = clockMs;
    }

    /**
     * @param sender returns the peer name of a message's sender, or throws
     * @param user returns the peer name of a mentioned or reacting user, or empty for an erased one, or throws
     */
    public Command command(
            Principal caller,
            Issuer issuer,
            ImportMessagesRequest request,
            Function<ImportedMessage, String> sender,
            Function<String, Optional<String>> user) {
        require(!storageLow.getAsBoolean(), Rejection.STORAGE_LOW);
        if (request.getMessagesCount() > MESSAGES_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many messages in one import (limit 1,000)",
                    "split it into several requests");
        }
        if (request.getMessagesCount() > 1 && request.getSerializedSize() > BYTES_MAX) {
            throw new RouterException(
                    ErrorCode.BODY_TOO_LARGE,
                    "the import is too large (limit 1 MiB)",
                    "split it into several requests");
        }
        if (request.getMessagesCount() > 1
                && request.getMessagesList().stream()
                                .mapToLong(message -> message.getMentionsCount() + reactions(message))
                                .sum()
                        > IMPORTED_REFERENCES_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many mentions and reactions in one import (limit 5,000)",
                    "split it into several requests");
        }
        BackEndCommand.ImportMessages.Builder command = BackEndCommand.ImportMessages.newBuilder()
                .setGroup(Names.require(request.getGroup()))
                .setAfter(request.getAfter());
        for (ImportedMessage message : request.getMessagesList()) {
            try {
                if (Long.compareUnsigned(message.getThread(), request.getAfter() + command.getMessagesCount()) > 0) {
                    throw new RouterException(
                            ErrorCode.BAD_REQUEST,
                            "thread must be the number of an earlier message",
                            "import a root before its replies");
                }
                BackEndCommand.Imported.Builder imported = imported(message).setSender(sender.apply(message));
                addReferences(imported, message, user);
                command.addMessages(imported);
            } catch (RouterException e) {
                throw new RouterException(inMessage(command.getMessagesCount(), e.error()));
            }
        }
        return ApplicationMapper.command(
                Optional.of(caller),
                BackEndCommand.newBuilder().setIssuer(issuer.name()).setImportMessages(command));
    }

    /** @param member returns the peer name of a key's member, or an empty text */
    public Command marks(
            Principal caller, Issuer issuer, PutImportMarksRequest request, Function<ImportKey, String> member) {
        require(!storageLow.getAsBoolean(), Rejection.STORAGE_LOW);
        ApplicationMapper.requireFewNames(request.getMarksCount());
        BackEndCommand.PutImportMarks.Builder command =
                BackEndCommand.PutImportMarks.newBuilder().setFile(request.getFile());
        for (ImportMark mark : request.getMarksList()) {
            if (mark.getFieldsCount() > MARK_FIELDS_MAX) {
                throw new RouterException(
                        ErrorCode.BAD_REQUEST, "too many fields in one mark (limit 16)", "combine some of the hashes");
            }
            command.addMarksBuilder()
                    .setName(Names.require(mark.getKey().getName()))
                    .setMember(member.apply(mark.getKey()))
                    .setMessage(mark.getKey().getMessage())
                    .addAllFields(mark.getFieldsList());
        }
        return ApplicationMapper.command(
                Optional.of(caller),
                BackEndCommand.newBuilder().setIssuer(issuer.name()).setPutImportMarks(command));
    }

    /** Takes peer names. */
    public Command blocks(Principal caller, Issuer issuer, String user, List<String> blocked) {
        require(!storageLow.getAsBoolean(), Rejection.STORAGE_LOW);
        BackEndCommand.ImportBlocks.Builder command =
                BackEndCommand.ImportBlocks.newBuilder().setUser(user);
        blocked.forEach(name ->
                command.addBlocksBuilder().setPeer(name).setBlocked(true).setBlockedMax(limits.blockedPerPeer()));
        return ApplicationMapper.command(
                Optional.of(caller),
                BackEndCommand.newBuilder().setIssuer(issuer.name()).setImportBlocks(command));
    }

    /** Adds the zero-based position of a message to an error. */
    private static Error inMessage(int index, Error error) {
        return error.toBuilder()
                .setMessage("messages[" + index + "]: " + error.getMessage())
                .build();
    }

    private BackEndCommand.Imported.Builder imported(ImportedMessage message) {
        requireTime("sent_at", message.getSentAtMs());
        if (message.getEditedAtMs() != 0) {
            requireTime("edited_at", message.getEditedAtMs());
        }
        Send metadata = Send.newBuilder()
                .addAllHeaders(message.getHeadersList())
                .setInReplyTo(message.getInReplyTo())
                .build();
        if (message.getRetracted() && (!message.getBody().isEmpty() || MetadataMapper.isPresent(metadata))) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "a retracted message cannot have a body, headers or in_reply_to",
                    "give only its sender and its time");
        }
        if (message.getRetracted()
                && (message.getMentionsCount() + message.getReactionsCount() > 0 || message.getEditedAtMs() != 0)) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "a retracted message cannot have mentions, reactions or edited_at",
                    "give only its sender, its time and its thread");
        }
        require(message.getBody().size() <= limits.bodyBytes(), Rejection.BODY_TOO_LARGE);
        require(RequestMapper.isContentType(message.getContentType()), Rejection.BAD_CONTENT_TYPE);
        MetadataMapper.fault(metadata).ifPresent(fault -> require(false, fault));
        return BackEndCommand.Imported.newBuilder()
                .setSentAtMs(message.getSentAtMs())
                .setBody(message.getBody())
                .setContentType(message.getRetracted() ? "" : message.getContentType())
                .setMetadata(MetadataMapper.encode(metadata))
                .setThread(message.getThread())
                .setEditedAtMs(message.getEditedAtMs())
                .setRetracted(message.getRetracted());
    }

    private void requireTime(String field, long timeMs) {
        if (timeMs <= 0 || timeMs > clockMs.getAsLong() + AHEAD_MS_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    field + " must be after the start of 1970, and at most one day ahead",
                    "check the unit and the column of the time");
        }
    }

    private static long reactions(ImportedMessage message) {
        return message.getReactionsList().stream()
                .mapToLong(ImportedReaction::getUsersCount)
                .sum();
    }

    private void addReferences(
            BackEndCommand.Imported.Builder imported,
            ImportedMessage message,
            Function<String, Optional<String>> user) {
        require(message.getMentionsCount() <= MENTIONS_MAX, Rejection.BAD_MENTIONS);
        if (message.getReactionsCount() > REACTION_KEYS_MAX || reactions(message) > IMPORTED_REFERENCES_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many reactions (limits 20 keys and 5,000 reactions)",
                    "omit some of them");
        }
        imported.addAllMentions(names(message.getMentionsList(), user));
        for (ImportedReaction reaction : message.getReactionsList()) {
            String normalized = ChatMapper.normalizedKey(reaction.getKey());
            imported.addReactionsBuilder()
                    .setKey(normalized.isEmpty() ? reaction.getKey() : normalized)
                    .addAllPeers(names(reaction.getUsersList(), user));
        }
    }

    private static List<String> names(List<String> subjects, Function<String, Optional<String>> user) {
        return subjects.stream()
                .map(user)
                .flatMap(Optional::stream)
                .distinct()
                .sorted()
                .toList();
    }

    private void require(boolean condition, Rejection otherwise) {
        if (!condition) {
            throw new RouterException(ErrorMapper.error(otherwise, limits));
        }
    }

    public static ImportMessagesResponse response(Outcome.Imported outcome) {
        long last = outcome.lastSequence();
        if (!outcome.applied()) {
            throw new RouterException(ErrorMapper.error(
                            ErrorCode.IMPORT_MISMATCH,
                            "after must be the group's last number, which is " + last,
                            "continue with the message after that number")
                    .toBuilder()
                    .setLast(last)
                    .build());
        }
        return ImportMessagesResponse.newBuilder().setLast(last).build();
    }
}
