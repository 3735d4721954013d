package io.peerlink.client.inbox;

import io.peerlink.client.Encryption;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.ReadMark;
import io.peerlink.client.SendReceipt;
import io.peerlink.client.encryption.Opened;
import io.peerlink.protocol.v1.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The application's view of a received message. Immutable except for its entry, which the inbox guards. */
final class InboxMessage implements IncomingMessage {
    private final Inbox inbox;
    private final InboxEntry entry;
    private final Messages run;
    private final Opened opened;
    private final boolean redelivered;
    private final int attempt;

    InboxMessage(Inbox inbox, InboxEntry entry, Opened opened) {
        this.inbox = inbox;
        this.entry = entry;
        this.run = entry.messages();
        this.opened = opened;
        this.attempt = entry.attempts();
        this.redelivered = entry.attempts() > 1 || opened.again();
    }

    @Override
    public MessageId id() {
        return new MessageId(run.getConversation(), entry.messageSequence());
    }

    @Override
    public String from() {
        return run.getSender();
    }

    @Override
    public Optional<String> group() {
        return Optional.of(run.getGroup()).filter(name -> !name.isEmpty());
    }

    @Override
    public String conversation() {
        return run.getConversation();
    }

    @Override
    public Instant sentAt() {
        return Instant.ofEpochMilli(run.getSentAtMs());
    }

    @Override
    public Optional<Instant> editedAt() {
        return run.getEditedAtMs() == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(run.getEditedAtMs()));
    }

    @Override
    public Instant expiresAt() {
        return run.getExpiresAtMs() == 0 ? Instant.MAX : Instant.ofEpochMilli(run.getExpiresAtMs());
    }

    @Override
    public byte[] body() {
        return opened.body().toByteArray();
    }

    @Override
    public String text() {
        return opened.text();
    }

    @Override
    public String contentType() {
        return opened.contentType().isEmpty() ? OutgoingMessage.TEXT : opened.contentType();
    }

    @Override
    public Map<String, String> headers() {
        return opened.metadata().headerMap();
    }

    @Override
    public Optional<MessageId> inReplyTo() {
        return opened.metadata().replyTarget();
    }

    @Override
    public OptionalLong thread() {
        return run.getThread() == 0 ? OptionalLong.empty() : OptionalLong.of(run.getThread());
    }

    @Override
    public List<String> mentions() {
        return List.copyOf(run.getMentionsList());
    }

    @Override
    public Encryption encryption() {
        return opened.encryption();
    }

    @Override
    public long inboxSequence() {
        return entry.sequence();
    }

    @Override
    public boolean redelivered() {
        return redelivered;
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public void reject(String reason) {
        inbox.reject(entry, reason);
    }

    @Override
    public SendReceipt reply(byte[] body, String contentType) {
        return reply(body, contentType, Replies.NO_LIMIT);
    }

    @Override
    public SendReceipt reply(byte[] body, String contentType, Duration limit) {
        int offset = (int) (entry.messageSequence() - run.getFirstSequence());
        return inbox.replies().send(run, offset, body, contentType, limit, untilNanos -> inbox.isBeingHandled(entry));
    }

    @Override
    public void ack() {
        inbox.ackManually(entry);
    }

    @Override
    public CompletableFuture<ReadMark> markRead() {
        return inbox.markRead(run.getConversation(), entry.messageSequence(), entry.sequence());
    }

    /** Omits the body, so that the result is safe to log. */
    @Override
    public String toString() {
        return "IncomingMessage[" + id() + " from " + from() + "]";
    }

    @Override
    public boolean hasEnded() {
        return inbox.hasEnded(entry);
    }
}
