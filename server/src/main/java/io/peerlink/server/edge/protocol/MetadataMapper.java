package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.log.v1.MessageMetadata;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.protocol.v1.Header;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Send;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.statemachine.Rejection;
import io.peerlink.text.KeyNormalizer;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates a message's headers, order key and {@code in_reply_to}, and translates them to and from their stored form. */
public final class MetadataMapper {
    private static final int HEADERS_MAX = 32;
    private static final int ORDER_KEY_BYTES_MAX = 128;
    private static final int ORDER_HASH_BYTES = 16;
    private static final int HEADER_BYTES_MAX = 4_096;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern MESSAGE_ID = Pattern.compile("([^/]{1,129})/([1-9][0-9]{0,17})");

    private MetadataMapper() {}

    static boolean isPresent(Send send) {
        return send.getHeadersCount() > 0
                || !send.getInReplyTo().isEmpty()
                || !send.getOrderKey().isEmpty();
    }

    static Optional<Rejection> fault(Send send) {
        if (!isPresent(send)) {
            return Optional.empty();
        }
        if (send.getOrderKeyBytes().size() > ORDER_KEY_BYTES_MAX
                || send.getOrderKey().chars().anyMatch(Character::isISOControl)) {
            return Optional.of(Rejection.BAD_ORDER_KEY);
        }
        if (send.getHeadersCount() > HEADERS_MAX) {
            return Optional.of(Rejection.BAD_HEADERS);
        }
        Set<String> names = new HashSet<>();
        long bytes = 0;
        for (Header header : send.getHeadersList()) {
            bytes += header.getNameBytes().size() + header.getValueBytes().size();
            if (bytes > HEADER_BYTES_MAX
                    || !NAME.matcher(header.getName()).matches()
                    || !names.add(name(header))
                    || header.getValue().chars().anyMatch(Character::isISOControl)) {
                return Optional.of(Rejection.BAD_HEADERS);
            }
        }
        return send.getInReplyTo().isEmpty() || messageId(send.getInReplyTo()).isPresent()
                ? Optional.empty()
                : Optional.of(Rejection.BAD_ID);
    }

    /** Adds trace context to a send, unless that would make the send fail. */
    static io.peerlink.protocol.v1.Request withTrace(io.peerlink.protocol.v1.Request request, List<Header> trace) {
        if (trace.isEmpty() || !request.hasSend()) {
            return request;
        }
        Send traced = request.getSend().toBuilder().addAllHeaders(trace).build();
        return fault(traced).isEmpty() ? request.toBuilder().setSend(traced).build() : request;
    }

    /** Returns the stored form of a send that has no {@link #fault}; empty if it has no metadata. */
    static ByteString encode(Send send) {
        if (!isPresent(send)) {
            return ByteString.EMPTY;
        }
        MessageMetadata.Builder metadata = MessageMetadata.newBuilder()
                .setOrderKey(send.getOrderKey())
                .setInReplyTo(messageId(send.getInReplyTo()).orElse(""));
        send.getHeadersList()
                .forEach(header ->
                        metadata.addHeadersBuilder().setName(name(header)).setValue(header.getValue()));
        return metadata.build().toByteString();
    }

    /** Starts a send command, and sets the message to which it replies, if any. */
    static SendMessage.Builder replyTarget(Send send) {
        SendMessage.Builder command = SendMessage.newBuilder();
        if (!send.getInReplyTo().isEmpty()) {
            messageId(send.getInReplyTo())
                    .ifPresent(id -> command.setReplyToConversation(id.substring(0, id.indexOf('/')))
                            .setReplyToSequence(Long.parseLong(id.substring(id.indexOf('/') + 1))));
        }
        return command;
    }

    /** Hashes the order key for the indexes, so that a retraction removes the only copy of its text. */
    static String orderHash(Send send) {
        return send.getOrderKey().isEmpty() ? "" : hash(send.getOrderKeyBytes());
    }

    /** Like {@link #orderHash}, for the key's canonical form. Empty if the key is already canonical. */
    static String canonicalOrderHash(Send send) {
        String canonical = KeyNormalizer.canonical(send.getOrderKey());
        return canonical.equals(send.getOrderKey()) ? "" : hash(ByteString.copyFromUtf8(canonical));
    }

    private static String hash(ByteString key) {
        return Base64.getEncoder()
                .withoutPadding()
                .encodeToString(
                        Signatures.sha256(key).substring(0, ORDER_HASH_BYTES).toByteArray());
    }

    /** Returns the order key in stored metadata, or an empty string. */
    public static String orderKey(ByteString stored) {
        return decode(stored).getOrderKey();
    }

    static Messages.Builder decode(ByteString stored) {
        Messages.Builder messages = Messages.newBuilder();
        if (stored.isEmpty()) {
            return messages;
        }
        try {
            MessageMetadata metadata = MessageMetadata.parseFrom(stored);
            metadata.getHeadersList()
                    .forEach(header -> messages.addHeadersBuilder()
                            .setName(header.getName())
                            .setValue(header.getValue()));
            return messages.setInReplyTo(metadata.getInReplyTo()).setOrderKey(metadata.getOrderKey());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a stored message has unreadable metadata", e);
        }
    }

    private static String name(Header header) {
        return header.getName().toLowerCase(Locale.ROOT);
    }

    private static Optional<String> messageId(String text) {
        Matcher id = MESSAGE_ID.matcher(text);
        return id.matches()
                ? RequestMapper.conversation(id.group(1)).map(conversation -> conversation + "/" + id.group(2))
                : Optional.empty();
    }
}
