package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.inbox.Replies;
import io.peerlink.client.session.Session;
import io.peerlink.protocol.v1.Messages;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Builds and sends the requests and replies of one client, and opens the replies that it receives. Thread-safe. */
final class RequestReply implements Replies {
    private static final Duration TTL_MIN = Duration.ofSeconds(1);
    private static final Duration TIMEOUT_MAX = Duration.ofDays(365);

    private final SessionClient client;
    private final Session session;
    private final Opener opener;
    private final Executor callbacks;
    private final Consumer<PeerLinkException> report;
    private final PendingReplies pending;

    RequestReply(SessionClient client, Session session, Opener opener, Callbacks callbacks) {
        this.client = client;
        this.session = session;
        this.opener = opener;
        this.callbacks = callbacks.answers();
        this.report = callbacks::onError;
        this.pending = new PendingReplies(session);
    }

    CompletableFuture<HistoryMessage> requestAsync(OutgoingMessage message, Duration timeout) {
        CompletableFuture<PendingReplies.Reply> reply = start(message, timeout);
        CompletableFuture<HistoryMessage> result = new CompletableFuture<>();
        reply.whenComplete((received, failure) -> callbacks.execute(() -> {
            try {
                if (failure == null) {
                    result.complete(open(message, received));
                } else {
                    result.completeExceptionally(failure);
                }
            } catch (PeerLinkException e) {
                result.completeExceptionally(e);
            }
        }));
        result.whenComplete((received, failure) -> reply.cancel(false));
        return result;
    }

    /** Sends a request and blocks for its reply. It needs no callback thread, so a handler can call it. */
    HistoryMessage request(OutgoingMessage message, Duration timeout) {
        return open(message, SessionClient.await(start(message, timeout)));
    }

    private CompletableFuture<PendingReplies.Reply> start(OutgoingMessage message, Duration timeout) {
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("the timeout must be positive and at most 365 days: " + timeout);
        }
        long deadlineNanos = session.nanoTime() + timeout.toNanos();
        long sendDeadline = session.requestDeadline();
        long replyDeadline = session.requestClock() + timeout.toNanos();
        return pending.request(
                deadlineNanos,
                () -> client.submit(
                        message.withTtl(ttl(timeout)).withoutReceipts().requiringRecipients(),
                        true,
                        replyDeadline - sendDeadline < 0 ? replyDeadline : sendDeadline,
                        false));
    }

    private HistoryMessage open(OutgoingMessage request, PendingReplies.Reply received) {
        HistoryMessage reply = HistoryMessage.first(received.message(), opener);
        // The routers matched the reply by a field that the sender did not sign.
        if (request.isSealed()
                && !(reply.encryption() == Encryption.VERIFIED
                        && reply.from().equals(request.to())
                        && reply.inReplyTo().equals(Optional.of(received.request())))) {
            throw new PeerLinkException(
                    ErrorCode.UNVERIFIED_REPLY,
                    "reply " + reply.id() + " is not a verified answer to " + received.request() + " (encryption: "
                            + reply.encryption() + ")",
                    "Do not trust the reply. The responder must enable end-to-end encryption.",
                    false);
        }
        return reply;
    }

    @Override
    public SendReceipt send(
            Messages request, int offset, byte[] body, String contentType, Duration limit, Handling handling) {
        OutgoingMessage reply = OutgoingMessage.bytes(request.getSender(), body, contentType)
                .inReplyTo(new MessageId(request.getConversation(), request.getFirstSequence() + offset))
                .withoutReceipts();
        Duration lifetime = NO_LIMIT;
        if (request.getExpiresAtMs() != 0) {
            lifetime = Duration.ofMillis(request.getExpiresAtMs() - request.getSentAtMs());
            reply = reply.withTtl(ttl(lifetime));
        }
        OutgoingMessage complete = request.getContentType().equals(Opener.SEALED) ? reply.sealed() : reply;
        return new ReplyAttempts(session, handling, limit, lifetime)
                .send(deadline -> client.submit(complete, true, deadline, true), report);
    }

    /** Clamps a time to live to the range that the routers accept. */
    private Duration ttl(Duration wanted) {
        Duration capped = session.attachment()
                .map(known -> known.limits().ttlMax())
                .filter(max -> !max.isZero() && max.compareTo(wanted) < 0)
                .orElse(wanted);
        return capped.compareTo(TTL_MIN) < 0 ? TTL_MIN : capped;
    }

    @Override
    public boolean claims(Messages run) {
        return pending.claims(run);
    }

    @Override
    public CompletableFuture<Void> requestsIdentified() {
        return pending.identified();
    }
}
