package io.peerlink.client;

import static io.peerlink.text.FieldLimits.CONTENT_TYPE_LENGTH_MAX;

import io.peerlink.client.encryption.ContentMetadata;
import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.protocol.v1.Header;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message to send to a peer or a group with {@link PeerLinkClient#send} or {@link PeerLinkClient#sendAsync}.
 * Immutable. The name, content type and size are validated when the message is sent.
 */
public final class OutgoingMessage {
    /** The default content type. */
    public static final String TEXT = "text/plain; charset=utf-8";

    private static final int NAME_LENGTH_MAX = 64;
    private static final byte[] NO_BODY = {};
    private static final int KEY_LENGTH_MAX = 255;
    private static final int ORDER_KEY_BYTES_MAX = 128;

    private final String to;
    private final byte[] body;
    private final String contentType;
    private final Optional<Duration> ttl;
    private final boolean sealed;
    private final ContentMetadata metadata;
    private final boolean receipts;
    private final String idempotencyKey;
    private final String orderKey;
    private final Addressing addressing;

    private OutgoingMessage(
            String to,
            byte[] body,
            String contentType,
            Optional<Duration> ttl,
            boolean sealed,
            ContentMetadata metadata,
            boolean receipts,
            String idempotencyKey,
            String orderKey,
            Addressing addressing) {
        this.addressing = addressing;
        this.orderKey = orderKey;
        this.idempotencyKey = idempotencyKey;
        this.receipts = receipts;
        this.metadata = metadata;
        this.to = to;
        this.body = body;
        this.contentType = contentType;
        this.ttl = ttl;
        this.sealed = sealed;
    }

    /**
     * Creates a UTF-8 text message.
     *
     * @param to the name of a peer or a group
     * @param text the body
     */
    public static OutgoingMessage text(String to, String text) {
        return new OutgoingMessage(
                fold(to),
                text.getBytes(StandardCharsets.UTF_8),
                "",
                Optional.empty(),
                false,
                ContentMetadata.NONE,
                true,
                "",
                "",
                Addressing.NONE);
    }

    /**
     * Creates a binary message.
     *
     * @param to the name of a peer or a group
     * @param body the body, which is copied
     * @param contentType up to 127 visible ASCII characters; an empty string means {@link #TEXT}
     */
    public static OutgoingMessage bytes(String to, byte[] body, String contentType) {
        String type = contentType.equals(TEXT) ? "" : contentType;
        return new OutgoingMessage(
                fold(to),
                body.clone(),
                type,
                Optional.empty(),
                false,
                ContentMetadata.NONE,
                true,
                "",
                "",
                Addressing.NONE);
    }

    /**
     * Returns a copy with a time to live, after which the message expires for recipients that have not received it.
     *
     * @param limit from 1 second to the cluster's maximum ({@code limits.ttl}), which is also the default
     */
    public OutgoingMessage withTtl(Duration limit) {
        return new OutgoingMessage(
                to,
                body,
                contentType,
                Optional.of(limit),
                sealed,
                metadata,
                receipts,
                idempotencyKey,
                orderKey,
                addressing);
    }

    /**
     * Returns a copy with a header, which replaces any header of the same name. A message can have 32 headers with 4,096
     * bytes of names and values (BAD_HEADERS). Routers can read them unless the message is {@link #sealed()}.
     *
     * @param name 1 to 64 characters from {@code a-z 0-9 . _ -}; upper case is folded to lower case
     * @param value any text without control characters
     */
    public OutgoingMessage withHeader(String name, String value) {
        Header added = Header.newBuilder().setName(fold(name)).setValue(value).build();
        List<Header> headers = Stream.concat(
                        metadata.headers().stream()
                                .filter(header -> !header.getName().equals(added.getName())),
                        Stream.of(added))
                .toList();
        return new OutgoingMessage(
                to,
                body,
                contentType,
                ttl,
                sealed,
                new ContentMetadata(headers, metadata.inReplyTo()),
                receipts,
                idempotencyKey,
                orderKey,
                addressing);
    }

    /** Returns a copy that names the message which it answers. Routers do not check that this message exists. In a sealed message they cannot read it, so answer a sealed request with {@link IncomingMessage#reply}. */
    public OutgoingMessage inReplyTo(MessageId original) {
        return new OutgoingMessage(
                to,
                body,
                contentType,
                ttl,
                sealed,
                new ContentMetadata(metadata.headers(), original.toString()),
                receipts,
                idempotencyKey,
                orderKey,
                addressing);
    }

    /**
     * Returns a copy that will be encrypted end to end. Routers see the sender, recipient, time and size, but not the
     * content. The recipient must be a peer, and the client must be built with {@link ClientBuilder#endToEnd}.
     */
    public OutgoingMessage sealed() {
        return new OutgoingMessage(
                to, body, contentType, ttl, true, metadata, receipts, idempotencyKey, orderKey, addressing);
    }

    /**
     * Returns a copy for which the sender gets no receipts of any kind. {@link PeerLinkClient#status} still reports the
     * message's state.
     */
    public OutgoingMessage withoutReceipts() {
        return new OutgoingMessage(
                to, body, contentType, ttl, sealed, metadata, false, idempotencyKey, orderKey, addressing);
    }

    /**
     * Returns a copy with an idempotency key. The client never duplicates a send by itself; the key makes it safe for the application
     * to send again, for example after OUTCOME_UNKNOWN or a restart. For 24 hours, a send from this peer to the same recipient with
     * the same key returns the first receipt and sends nothing. If its content differs, it fails with IDEMPOTENCY_CONFLICT. Routers
     * cannot compare the content of {@link #sealed()} messages.
     *
     * @throws IllegalArgumentException unless the key has 1 to 255 printable ASCII characters
     */
    public OutgoingMessage withIdempotencyKey(String key) {
        if (key.isEmpty() || key.length() > KEY_LENGTH_MAX || !key.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw new IllegalArgumentException("the idempotency key must have 1 to 255 printable ASCII characters");
        }
        return new OutgoingMessage(to, body, contentType, ttl, sealed, metadata, receipts, key, orderKey, addressing);
    }

    /** Returns the idempotency key, if the message has one. */
    public Optional<String> idempotencyKey() {
        return idempotencyKey.isEmpty() ? Optional.empty() : Optional.of(idempotencyKey);
    }

    /**
     * Returns a copy of a job with an order key. Workers lease only the oldest unfinished job of each key. A recipient that is not a queue
     * gives NOT_A_QUEUE.
     *
     * @throws IllegalArgumentException unless the key has 1 to 128 bytes of UTF-8 without control characters
     */
    public OutgoingMessage withOrderKey(String key) {
        if (key.isEmpty()
                || key.getBytes(StandardCharsets.UTF_8).length > ORDER_KEY_BYTES_MAX
                || key.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the order key must have 1 to 128 bytes without control characters");
        }
        return new OutgoingMessage(
                to, body, contentType, ttl, sealed, metadata, receipts, idempotencyKey, key, addressing);
    }

    /** Returns the order key, if the job has one. */
    public Optional<String> orderKey() {
        return orderKey.isEmpty() ? Optional.empty() : Optional.of(orderKey);
    }

    /**
     * Returns a copy that replies in the thread of a message of the same conversation. A reply to a reply joins its thread. The send fails with
     * UNKNOWN_MESSAGE unless this peer can read that message. Routers see the thread even in a {@link #sealed()} message, and no signature covers it.
     *
     * @param sequence the {@link MessageId#sequence} of the thread's root or of one of its replies
     * @throws IllegalArgumentException if the sequence is not positive
     */
    public OutgoingMessage inThread(long sequence) {
        if (sequence < 1) {
            throw new IllegalArgumentException("the thread must be the sequence of a message: " + sequence);
        }
        return with(new Addressing(sequence, addressing.mentions(), addressing.needsRecipients()));
    }

    /**
     * Returns a copy that mentions these peers, in place of any earlier list. The routers drop non-members, and peers that block this one. They
     * see the names even in a {@link #sealed()} message, and no signature covers them.
     *
     * @param peers up to 50 peer names (BAD_MENTIONS)
     */
    public OutgoingMessage withMentions(Collection<String> peers) {
        List<String> names =
                peers.stream().map(OutgoingMessage::fold).distinct().toList();
        return with(new Addressing(addressing.thread(), names, addressing.needsRecipients()));
    }

    /**
     * Returns a copy that a channel refuses with NO_RECIPIENTS, so that nothing is stored. Use it if you will wait for a delivery. Every
     * {@linkplain PeerLinkClient#request request} has this setting.
     */
    public OutgoingMessage requiringRecipients() {
        return with(new Addressing(addressing.thread(), addressing.mentions(), true));
    }

    private OutgoingMessage with(Addressing changed) {
        return new OutgoingMessage(
                to, body, contentType, ttl, sealed, metadata, receipts, idempotencyKey, orderKey, changed);
    }

    Addressing addressing() {
        return addressing;
    }

    OutgoingMessage withContentType(String type) {
        return new OutgoingMessage(
                to, body, type, ttl, sealed, metadata, receipts, idempotencyKey, orderKey, addressing);
    }

    boolean wantsReceipts() {
        return receipts;
    }

    /** Returns true if the message will be encrypted end to end. */
    public boolean isSealed() {
        return sealed;
    }

    /** Returns the recipient's name in lower case. */
    public String to() {
        return to;
    }

    /** Returns a copy of the body. */
    public byte[] body() {
        return body.clone();
    }

    /** Returns the size of the body in bytes. */
    public int size() {
        return body.length;
    }

    /** Returns the content type, or {@link #TEXT} if none was set. */
    public String contentType() {
        return contentType.isEmpty() ? TEXT : contentType;
    }

    /** Returns the time to live, or empty if the cluster's maximum applies. */
    public Optional<Duration> ttl() {
        return ttl;
    }

    /**
     * Returns the validation error, if any. The client must check this itself: a router closes the stream on an oversized frame, and the
     * client would resend that frame on every reconnect.
     */
    Optional<PeerLinkException> validate(int bodyBytesMax) {
        if (to.length() > NAME_LENGTH_MAX) {
            return Optional.of(PendingRequest.badName());
        }
        if (contentType.length() > CONTENT_TYPE_LENGTH_MAX) {
            return Optional.of(new PeerLinkException(
                    ErrorCode.BAD_CONTENT_TYPE,
                    "the content type is too long: " + contentType.length() + " characters (limit "
                            + CONTENT_TYPE_LENGTH_MAX + ")",
                    "Use a media type such as application/json, and put details in headers.",
                    false));
        }
        return body.length > bodyBytesMax
                ? Optional.of(PendingRequest.tooLarge(body.length, bodyBytesMax))
                : metadata.validate().or(addressing::validate);
    }

    ContentMetadata metadata() {
        return metadata;
    }

    /** Returns the body without copying it. Callers must not modify it. */
    byte[] sharedBody() {
        return body;
    }

    /** Returns the content type as it is sent, which is empty for the default. */
    String wireContentType() {
        return contentType;
    }

    OutgoingMessage withoutBody() {
        return new OutgoingMessage(
                to, NO_BODY, contentType, ttl, sealed, metadata, receipts, idempotencyKey, orderKey, addressing);
    }

    private static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Omits the body, so that the result is safe to log. */
    @Override
    public String toString() {
        return "OutgoingMessage[to=" + to + ", " + body.length + " bytes]";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OutgoingMessage that && hasEnvelopeOf(that) && Arrays.equals(body, that.body);
    }

    /** Returns true if the messages differ at most in their bodies. */
    boolean hasEnvelopeOf(OutgoingMessage that) {
        return to.equals(that.to)
                && contentType.equals(that.contentType)
                && ttl.equals(that.ttl)
                && sealed == that.sealed
                && orderKey.equals(that.orderKey)
                && addressing.equals(that.addressing)
                && receipts == that.receipts
                && idempotencyKey.equals(that.idempotencyKey)
                && metadata.equals(that.metadata);
    }

    @Override
    public int hashCode() {
        return 31 * to.hashCode() + Arrays.hashCode(body);
    }
}
