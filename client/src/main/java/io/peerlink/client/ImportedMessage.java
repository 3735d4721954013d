package io.peerlink.client;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Header;
import io.peerlink.protocol.v1.ImportMessagesRequest;
import io.peerlink.protocol.v1.ImportedReaction;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/** A message from another system, for {@link BackEnd#importMessages}. Its sender is a user's subject or peer name, or the back end's name. Immutable. */
public final class ImportedMessage {
    /** A larger request would end the connection instead of failing the call. */
    private static final int REQUEST_BYTES_MAX = 2 << 20;

    private final io.peerlink.protocol.v1.ImportedMessage wire;

    private ImportedMessage(io.peerlink.protocol.v1.ImportedMessage.Builder wire) {
        this.wire = wire.build();
    }

    private static io.peerlink.protocol.v1.ImportedMessage.Builder of(String sender, Instant sentAt) {
        return io.peerlink.protocol.v1.ImportedMessage.newBuilder()
                .setSender(sender)
                .setSentAtMs(sentAt.toEpochMilli());
    }

    /** Returns a message of plain text. */
    public static ImportedMessage text(String sender, Instant sentAt, String text) {
        return new ImportedMessage(of(sender, sentAt).setBody(ByteString.copyFromUtf8(text)));
    }

    /** Returns a message with a copy of these bytes. */
    public static ImportedMessage bytes(String sender, Instant sentAt, byte[] body, String contentType) {
        return new ImportedMessage(of(sender, sentAt)
                .setBody(ByteString.copyFrom(body))
                .setContentType(contentType.equals(OutgoingMessage.TEXT) ? "" : contentType));
    }

    /** Returns a message that appears as retracted. It takes no headers and answers no message. Its sender can be an erased user. */
    public static ImportedMessage retracted(String sender, Instant sentAt) {
        return new ImportedMessage(of(sender, sentAt).setRetracted(true));
    }

    /** Returns a copy with one more header, under the rules of {@link OutgoingMessage#withHeader}. */
    public ImportedMessage withHeader(String name, String value) {
        return new ImportedMessage(
                wire.toBuilder().addHeaders(Header.newBuilder().setName(name).setValue(value)));
    }

    /** Returns a copy that answers a message. The messages of an import get consecutive sequences, so their ids are known in advance. */
    public ImportedMessage inReplyTo(MessageId original) {
        return new ImportedMessage(wire.toBuilder().setInReplyTo(original.toString()));
    }

    /** Returns a copy that is a reply in the thread of an earlier message. */
    public ImportedMessage inThread(long root) {
        return new ImportedMessage(wire.toBuilder().setThread(root));
    }

    /** Returns a copy that also mentions these existing users, up to 50 in total. */
    public ImportedMessage mentioning(Collection<String> users) {
        return new ImportedMessage(wire.toBuilder().addAllMentions(users));
    }

    /** Returns a copy that shows the time of its last edit. */
    public ImportedMessage editedAt(Instant time) {
        return new ImportedMessage(wire.toBuilder().setEditedAtMs(time.toEpochMilli()));
    }

    /** Returns a copy to which these existing users have reacted. A message takes up to 20 keys, and an import up to 5,000 mentions and reactions. */
    public ImportedMessage withReaction(String key, Collection<String> users) {
        return new ImportedMessage(wire.toBuilder()
                .addReactions(ImportedReaction.newBuilder().setKey(key).addAllUsers(users)));
    }

    /** Returns the bytes that the message adds to an import, at most. */
    public int size() {
        return wire.getSerializedSize() + 4;
    }

    io.peerlink.protocol.v1.ImportedMessage wire() {
        return wire;
    }

    static Optional<PeerLinkException> sizeFault(ImportMessagesRequest request) {
        return request.getSerializedSize() <= REQUEST_BYTES_MAX
                ? Optional.empty()
                : Optional.of(new PeerLinkException(
                        ErrorCode.BODY_TOO_LARGE,
                        "the import is too large (limit 1 MiB)",
                        "Split it into several calls.",
                        false));
    }

    @Override
    public String toString() {
        return "ImportedMessage[from " + wire.getSender() + ", "
                + wire.getBody().size() + " bytes]";
    }
}
