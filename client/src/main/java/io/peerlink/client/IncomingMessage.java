package io.peerlink.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** A received message, as passed to the {@link MessageHandler}. Thread-safe. */
public interface IncomingMessage {
    /** Returns the message's id. */
    MessageId id();

    /** Returns the sender's name. */
    String from();

    /** Returns the group that the message was sent to, or empty for a direct message. */
    Optional<String> group();

    /** Returns the id of the message's conversation. */
    String conversation();

    /** Returns the time at which the leader accepted the message, by the leader's clock. */
    Instant sentAt();

    /** Returns when the sender last replaced the body before this delivery. A later edit is not delivered; see {@link ChatListener#onChanged}. */
    Optional<Instant> editedAt();

    /**
     * Returns the end of the message's time to live by the leader's clock, or {@link Instant#MAX} if it is unknown. The
     * client does not start the handler after this time. If the time passes while the handler runs, or before the
     * acknowledgement is committed, the sender may see EXPIRED although the message was handled.
     */
    Instant expiresAt();

    /** Returns a copy of the body. For a sealed message that cannot be decrypted, returns the raw bytes. */
    byte[] body();

    /**
     * Returns the body as text in its declared charset or UTF-8, with U+FFFD in place of malformed bytes. Returns an
     * empty string for a sealed message that cannot be decrypted.
     */
    String text();

    /** Returns the content type, or {@link OutgoingMessage#TEXT} if the sender set none. */
    String contentType();

    /** Returns the headers in the sender's order. A sealed message that cannot be decrypted has none. */
    Map<String, String> headers();

    /** Returns the message that this one answers, as the sender states it. */
    Optional<MessageId> inReplyTo();

    /** For a reply in a thread, returns the sequence of the root. */
    OptionalLong thread();

    /** Returns the mentioned members in alphabetical order. */
    List<String> mentions();

    /**
     * Returns the result of decryption and verification. A message that cannot be decrypted is acknowledged like any
     * other.
     */
    Encryption encryption();

    /** Returns the message's position in this peer's inbox. Positions increase but are not consecutive. */
    long inboxSequence();

    /**
     * Returns true if the message is known to be a redelivery. That is the case if the handler threw on it before, or
     * if it is sealed and any process of this peer on this machine has already decrypted a delivery of it.
     *
     * <p>Redeliveries are normal after a crash or a lost connection, and when a peer has several sessions. A router can
     * also cause one deliberately. For an unencrypted message, false does not prove that the message is new.
     */
    boolean redelivered();

    /**
     * Acknowledges the message in {@link AckMode#MANUAL}; does nothing in other modes. The sender sees DELIVERED once
     * this message and all earlier ones are acknowledged. Messages can be acknowledged in any order and from any
     * thread. Idempotent.
     */
    void ack();

    /** Marks the conversation as read up to this message. See {@link PeerLinkClient#markRead(MessageId)}. */
    CompletableFuture<ReadMark> markRead();

    /**
     * Returns true once the routers have reported that the message was cancelled, has expired or has otherwise ended for this peer. Its sender
     * will then not see DELIVERED, so a long handler can stop. In {@link AckMode#MANUAL}, acknowledge it all the same.
     */
    boolean hasEnded();

    /** Returns how many times this client has passed the message to the handler, starting at 1. A new client starts again. */
    int attempt();

    /**
     * Gives up on the message. Its sender sees FAILED with the reason, and the inbox moves on. In {@link AckMode#AUTO}, call it
     * before the handler returns. It does nothing in {@link AckMode#NEVER}, or if the message is already acknowledged or
     * rejected. Routers can read the reason, even for a sealed message.
     */
    void reject(String reason);

    /** Replies with text. See {@link #reply(byte[], String)}. */
    default SendReceipt reply(String text) {
        return reply(text.getBytes(StandardCharsets.UTF_8), OutgoingMessage.TEXT);
    }

    /**
     * Sends a direct message to the sender that answers this one, and blocks like {@link PeerLinkClient#send}. The reply has this
     * message's time to live and no receipts. It is sealed if this message is, but routers can read which message it answers.
     *
     * <p>Until this message is acknowledged, the call waits out temporary refusals, such as RATE_LIMITED, INBOX_FULL or an outage. It
     * passes the first one to {@link ErrorListener#failed}. The wait ends with this message or the client, and lasts at most this
     * message's time to live.
     */
    SendReceipt reply(byte[] body, String contentType);

    /** Like {@link #reply(byte[], String)}, but throws a temporary refusal if the next try would start later than {@code limit} from now. */
    SendReceipt reply(byte[] body, String contentType, Duration limit);
}
