package io.peerlink.client.inbox;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.RejectDelivery;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Asks the routers to end rejected messages as FAILED.
 *
 * <p>A rejected message may be confirmed only after that request succeeded; otherwise its sender could see DELIVERED. Thread-safe; the
 * inbox's credit bounds the entries.
 */
final class RejectedDeliveries {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final InboxHost host;
    private final Consumer<InboxEntry> confirm;
    private final Map<Long, CompletableFuture<Void>> open = new ConcurrentHashMap<>();

    /** @param confirm receives each rejected entry once the routers have ended it */
    RejectedDeliveries(InboxHost host, Consumer<InboxEntry> confirm) {
        this.host = host;
        this.confirm = confirm;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Completes when the messages rejected so far are confirmed. */
    CompletableFuture<Void> settled() {
        return CompletableFuture.allOf(open.values().toArray(new CompletableFuture<?>[0]));
    }

    /** Registers a rejection, and returns the action that sends it. The caller runs that action without its lock. */
    Runnable add(InboxEntry entry, String reason) {
        RejectDelivery.Builder builder = RejectDelivery.newBuilder().setInboxSequence(entry.sequence());
        builder.getFailureBuilder().setReason(Failures.shorten(reason)).setAttempts(entry.attempts());
        RejectDelivery rejection = builder.build();
        CompletableFuture<Void> done = new CompletableFuture<>();
        open.put(entry.sequence(), done);
        return () -> request(entry, rejection, done);
    }

    private void request(InboxEntry entry, RejectDelivery rejection, CompletableFuture<Void> done) {
        host.reject(rejection).whenComplete((nothing, failure) -> {
            ErrorCode code = failure instanceof PeerLinkException error ? error.code() : ErrorCode.INTERNAL;
            if (failure == null || code == ErrorCode.ALREADY_ACKNOWLEDGED) {
                confirm.accept(entry);
                open.remove(entry.sequence());
                done.complete(null);
            } else if (code != ErrorCode.CLIENT_CLOSED) {
                host.after(RETRY, () -> request(entry, rejection, done));
            }
        });
    }
}
