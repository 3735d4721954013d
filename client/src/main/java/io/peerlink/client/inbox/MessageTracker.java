package io.peerlink.client.inbox;

import io.peerlink.client.DeliveryTracker;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the receipts of one message. States only advance. LEFT, EXPIRED and CANCELLED are final, and so is FAILED except for a job. Guarded by
 * itself.
 */
final class MessageTracker implements DeliveryTracker {
    private final MessageId id;
    private final Map<String, Receipt> latest = new TreeMap<>();
    private final Map<String, CompletableFuture<Instant>> delivered = new HashMap<>();
    private final Map<String, CompletableFuture<Instant>> read = new HashMap<>();
    private final List<BiConsumer<String, Receipt.Kind>> listeners = new ArrayList<>();
    private @Nullable PeerLinkException ended;

    private final Consumer<MessageTracker> watch;
    /** Held while futures and listeners run, so that receipts and polls reach them in order. */
    private final Object applying = new Object();

    private boolean watched;
    private @Nullable CompletableFuture<String> worker;

    /** @param watch called when an unwatched tracker gets an incomplete future; must not block */
    MessageTracker(MessageId id, Consumer<MessageTracker> watch) {
        this.watch = watch;
        this.id = id;
    }

    @Override
    public MessageId id() {
        return id;
    }

    @Override
    public synchronized Map<String, Receipt.Kind> states() {
        Map<String, Receipt.Kind> states = new TreeMap<>();
        latest.forEach((peer, receipt) -> states.put(peer, receipt.kind()));
        return states;
    }

    @Override
    public CompletableFuture<Instant> delivered(String peer) {
        return await(peer, delivered, Receipt.Kind.DELIVERED);
    }

    @Override
    public CompletableFuture<Instant> read(String peer) {
        return await(peer, read, Receipt.Kind.READ);
    }

    @Override
    public synchronized void onChange(BiConsumer<String, Receipt.Kind> listener) {
        listeners.add(listener);
    }

    @Override
    public synchronized Map<String, Failure> failures() {
        Map<String, Failure> failures = new TreeMap<>();
        latest.forEach((peer, receipt) -> receipt.failure().ifPresent(failure -> failures.put(peer, failure)));
        return failures;
    }

    @Override
    public synchronized CompletableFuture<String> worker() {
        if (worker != null && !worker.isCompletedExceptionally()) {
            return worker;
        }
        CompletableFuture<String> future = new CompletableFuture<>();
        worker = future;
        // A known failure may have been retried since, so only the routers can confirm it.
        latest.values().stream()
                .filter(receipt -> receipt.job() && receipt.failure().isEmpty())
                .forEach(receipt -> completeWorker(future, receipt));
        if (ended != null) {
            future.completeExceptionally(ended);
        }
        watchIfOpen(future);
        return future;
    }

    private void completeWorker(CompletableFuture<String> future, Receipt receipt) {
        if (receipt.failure().isPresent()) {
            future.completeExceptionally(failed(receipt));
        } else if (receipt.kind() == Receipt.Kind.DELIVERED || receipt.kind() == Receipt.Kind.READ) {
            future.complete(receipt.peer());
        } else if (receipt.kind() == Receipt.Kind.CANCELLED) {
            future.completeExceptionally(cancelled());
        } else {
            future.completeExceptionally(new PeerLinkException(
                    ErrorCode.MESSAGE_EXPIRED,
                    "job " + id + " expired before a worker confirmed it",
                    "Check that the queue has workers, or use a longer time to live.",
                    false));
        }
    }

    private PeerLinkException cancelled() {
        return new PeerLinkException(
                ErrorCode.MESSAGE_CANCELLED, id + " was cancelled", "Send a new message if it is still needed.", false);
    }

    private PeerLinkException failed(Receipt receipt) {
        return new PeerLinkException(
                ErrorCode.MESSAGE_FAILED,
                Failures.describe(id, receipt.peer(), receipt.failure().orElseThrow()),
                "Fix the cause, and then send the message again or retry the dead letter.",
                false);
    }

    private synchronized Optional<CompletableFuture<String>> openWorker() {
        return Optional.ofNullable(worker).filter(future -> !future.isDone());
    }

    private synchronized CompletableFuture<Instant> await(
            String name, Map<String, CompletableFuture<Instant>> futures, Receipt.Kind wanted) {
        // Receipts use lower-case names.
        String peer = name.toLowerCase(Locale.ROOT);
        CompletableFuture<Instant> known = futures.get(peer);
        if (known != null) {
            return known;
        }
        CompletableFuture<Instant> future = new CompletableFuture<>();
        Receipt receipt = latest.get(peer);
        if (receipt != null) {
            complete(future, receipt, wanted);
        }
        if (ended != null) {
            // This has no effect if a known receipt has completed the future. A DELIVERED receipt leaves a read future
            // incomplete.
            future.completeExceptionally(ended);
        }
        futures.put(peer, future);
        watchIfOpen(future);
        return future;
    }

    private synchronized void watchIfOpen(CompletableFuture<?> future) {
        if (!future.isDone() && !watched) {
            watched = true;
            watch.accept(this);
        }
    }

    /** Returns true if a future is incomplete. After a false result, the next incomplete future restarts the watch. */
    synchronized boolean keepWatching() {
        watched = !openFutures(peer -> true).isEmpty() || openWorker().isPresent();
        return watched;
    }

    private synchronized List<CompletableFuture<Instant>> openFutures(Predicate<String> ofPeer) {
        return Stream.concat(delivered.entrySet().stream(), read.entrySet().stream())
                .filter(waiting -> !waiting.getValue().isDone() && ofPeer.test(waiting.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns true if a future would remain incomplete after {@link #apply(MessageStatus)}. */
    synchronized boolean isOpenAfter(MessageStatus status) {
        return status.recipients().stream().anyMatch(recipient -> switch (recipient.state()) {
            case SENT ->
                status.job().isPresent()
                        || delivered.containsKey(recipient.peer())
                        || read.containsKey(recipient.peer());
            case DELIVERED -> read.containsKey(recipient.peer());
            case READ, LEFT, EXPIRED, FAILED, CANCELLED -> false;
        });
    }

    /** Applies a status response like the equivalent receipts, and fails the futures of peers that are not recipients. */
    void apply(MessageStatus status) {
        boolean job = status.job().isPresent();
        if (!job) {
            openWorker()
                    .ifPresent(future -> future.completeExceptionally(new PeerLinkException(
                            ErrorCode.NOT_A_QUEUE,
                            id + " is not a job",
                            "Wait for a named recipient instead.",
                            false)));
        } else if (status.recipients().stream().allMatch(recipient -> recipient.state() == MessageStatus.State.SENT)) {
            // Any worker may still become the recipient.
            return;
        }
        Set<String> recipients = new HashSet<>();
        for (MessageStatus.RecipientStatus recipient : status.recipients()) {
            recipients.add(recipient.peer());
            recipient.deliveredAt().ifPresent(at -> apply(Receipt.Kind.DELIVERED, recipient, at, job));
            if (recipient.state() != MessageStatus.State.SENT) {
                apply(Receipt.Kind.valueOf(recipient.state().name()), recipient, recipient.at(), job);
            }
        }
        openFutures(peer -> !recipients.contains(peer))
                .forEach(future -> future.completeExceptionally(new PeerLinkException(
                        ErrorCode.UNKNOWN_NAME,
                        "the peer is not a recipient of " + id,
                        "List the recipients with status(id).",
                        false)));
    }

    void failOpen(PeerLinkException error) {
        openWorker().ifPresent(future -> future.completeExceptionally(error));
        openFutures(peer -> true).forEach(future -> future.completeExceptionally(error));
    }

    private void apply(Receipt.Kind kind, MessageStatus.RecipientStatus recipient, Instant at, boolean job) {
        apply(new Receipt(
                kind, recipient.peer(), id.conversation(), id.sequence(), id.sequence(), at, recipient.failure(), job));
    }

    void apply(Receipt receipt) {
        synchronized (applying) {
            try {
                applyInOrder(receipt);
            } finally {
                if (receipt.job()) {
                    openWorker().ifPresent(future -> completeWorker(future, receipt));
                }
            }
        }
    }

    private void applyInOrder(Receipt receipt) {
        List<BiConsumer<String, Receipt.Kind>> toNotify;
        CompletableFuture<Instant> deliveredFuture;
        CompletableFuture<Instant> readFuture;
        synchronized (this) {
            // A job has a single state, regardless of the worker in the receipt.
            Receipt before =
                    receipt.job() ? latest.values().stream().findAny().orElse(null) : latest.get(receipt.peer());
            if (before != null && !advances(before.kind(), receipt.kind()) && !followsRetry(before, receipt)) {
                return;
            }
            if (receipt.job()) {
                latest.clear();
            }
            latest.put(receipt.peer(), receipt);
            toNotify = List.copyOf(listeners);
            deliveredFuture = delivered.get(receipt.peer());
            readFuture = read.get(receipt.peer());
        }
        if (deliveredFuture != null) {
            complete(deliveredFuture, receipt, Receipt.Kind.DELIVERED);
        }
        if (readFuture != null) {
            complete(readFuture, receipt, Receipt.Kind.READ);
        }
        toNotify.forEach(listener -> listener.accept(receipt.peer(), receipt.kind()));
    }

    private static boolean followsRetry(Receipt before, Receipt after) {
        return before.job()
                && before.failure().isPresent()
                && (after.failure().isEmpty() || after.at().isAfter(before.at()));
    }

    private static boolean advances(Receipt.Kind from, Receipt.Kind to) {
        return switch (from) {
            case DELIVERED -> to == Receipt.Kind.READ;
            case READ, LEFT, EXPIRED, FAILED, CANCELLED -> false;
        };
    }

    private void complete(CompletableFuture<Instant> future, Receipt receipt, Receipt.Kind wanted) {
        switch (receipt.kind()) {
            case DELIVERED -> {
                if (wanted == Receipt.Kind.DELIVERED) {
                    future.complete(receipt.at());
                }
            }
            case READ -> future.complete(receipt.at());
            case FAILED -> future.completeExceptionally(failed(receipt));
            case CANCELLED -> future.completeExceptionally(cancelled());
            case LEFT ->
                future.completeExceptionally(new PeerLinkException(
                        ErrorCode.RECIPIENT_LEFT,
                        receipt.peer() + " left the group before delivery",
                        "Send the peer a direct message if it still needs one.",
                        false));
            case EXPIRED ->
                future.completeExceptionally(new PeerLinkException(
                        ErrorCode.MESSAGE_EXPIRED,
                        "the message expired before " + receipt.peer() + " received it",
                        "Send it again with a longer time to live.",
                        false));
        }
    }

    void end(PeerLinkException error) {
        synchronized (this) {
            ended = error;
        }
        failOpen(error);
    }
}
