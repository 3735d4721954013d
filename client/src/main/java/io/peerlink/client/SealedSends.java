package io.peerlink.client;

import com.google.protobuf.UnsafeByteOperations;
import io.peerlink.client.encryption.EndToEnd;
import io.peerlink.client.encryption.Opener;
import io.peerlink.client.outbox.Outbox;
import io.peerlink.client.outbox.PendingRequest;
import io.peerlink.client.session.Session;
import io.peerlink.protocol.v1.PublishKeys;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Send;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The client operations for end-to-end encryption: seals outgoing messages without reordering them, publishes the client's key after the
 * first attach, and looks up and accepts peer keys. Thread-safe.
 */
final class SealedSends {
    private final EndToEnd endToEnd;
    private final Session session;
    private final Outbox outbox;
    private final Callbacks callbacks;
    private final CompletableFuture<Void> published = new CompletableFuture<>();

    SealedSends(EndToEnd endToEnd, Session session, Outbox outbox, Callbacks callbacks) {
        this.endToEnd = endToEnd;
        this.session = session;
        this.outbox = outbox;
        this.callbacks = callbacks;
    }

    Opener opener() {
        return endToEnd.opener();
    }

    /** Creates a placeholder request, which keeps its position in the outbox until the message is sealed. */
    PendingRequest.Sending sending(OutgoingMessage message, Send.Builder send, long deadlineNanos, boolean direct) {
        return new PendingRequest.Sending(
                send.setContentType(Opener.SEALED).build(),
                message.size() + message.metadata().bytes() + EndToEnd.OVERHEAD_BYTES,
                deadlineNanos,
                direct);
    }

    /** Seals the message and supplies the result to its placeholder in the outbox. */
    void seal(OutgoingMessage message, PendingRequest.Sending sending) {
        endToEnd.seal(
                        message.to(),
                        message.wireContentType(),
                        UnsafeByteOperations.unsafeWrap(message.sharedBody()),
                        message.metadata())
                .whenComplete((body, failure) -> {
                    if (failure != null) {
                        outbox.drop(sending, unwrapped(failure));
                    } else {
                        sending.provide(body);
                    }
                    session.wake();
                });
    }

    /**
     * Publishes this client's key after the first attach, unless the routers already have it.
     *
     * @param replaces whether to replace a key that was published from another machine
     */
    void publishWhenAttached(boolean replaces) {
        session.attached()
                .thenCompose(attached -> endToEnd.unpublished(replaces))
                .thenCompose(
                        request -> request.map(this::publish).orElseGet(() -> CompletableFuture.completedFuture(null)))
                .whenComplete((done, failure) -> callbacks.answers().execute(() -> onPublished(failure)));
    }

    private CompletableFuture<Void> publish(PublishKeys request) {
        PendingRequest.Change<Void> publishing = new PendingRequest.Change<>(
                Request.newBuilder().setPublishKeys(request).build(), session.requestDeadline(), (peer, at) -> null);
        // Bypass the send window, so that publishing the key never blocks a thread.
        outbox.addAfter(publishing, 0);
        session.wake();
        return publishing.future();
    }

    private void onPublished(@Nullable Throwable failure) {
        if (failure == null) {
            published.complete(null);
            return;
        }
        PeerLinkException error = unwrapped(failure);
        if (published.completeExceptionally(error) && session.state() == ConnectionState.ATTACHED) {
            callbacks.onError(error);
        }
    }

    CompletableFuture<Void> published() {
        return published;
    }

    CompletableFuture<PeerKeys> keys(String peer) {
        return completeOnCallbackThread(endToEnd.keys(peer));
    }

    CompletableFuture<PeerKeys> accept(String peer, String fingerprint) {
        return completeOnCallbackThread(endToEnd.accept(peer, fingerprint));
    }

    private <T> CompletableFuture<T> completeOnCallbackThread(CompletableFuture<T> answer) {
        CompletableFuture<T> result = new CompletableFuture<>();
        BiConsumer<T, @Nullable Throwable> completer = (value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(unwrapped(failure));
            }
        };
        answer.whenComplete((value, failure) -> callbacks.answers().execute(() -> completer.accept(value, failure)));
        return result;
    }

    private static PeerLinkException unwrapped(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof PeerLinkException known
                ? known
                : new PeerLinkException(ErrorCode.INTERNAL, String.valueOf(cause), "", false, cause);
    }
}
