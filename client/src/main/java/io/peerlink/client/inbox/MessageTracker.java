package io.peerlink.client.inbox;

import io.peerlink.client.DeliveryTracker;
import io.peerlink.client.ErrorCode;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What was heard about one message. States only rise; LEFT and EXPIRED are final. Guarded by itself. */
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

    /** {@code watch} is called, and must not block, when the tracker gets an open future and is not being watched. */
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

    private synchronized CompletableFuture<Instant> await(
            String name, Map<String, CompletableFuture<Instant>> futures, Receipt.Kind wanted) {
        // As receipts name peers.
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
            // Unless it is known already: delivered does not mean read.
            future.completeExceptionally(ended);
        }
        futures.put(peer, future);
        if (!future.isDone() && !watched) {
            watched = true;
            watch.accept(this);
        }
        return future;
    }

    /** Whether a future is open. After false, the next open future asks to be watched again. */
    synchronized boolean keepWatching() {
        watched = !openFutures(peer -> true).isEmpty();
        return watched;
    }

    private synchronized List<CompletableFuture<Instant>> openFutures(Predicate<String> ofPeer) {
        return Stream.concat(delivered.entrySet().stream(), read.entrySet().stream())
                .filter(waiting -> !waiting.getValue().isDone() && ofPeer.test(waiting.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Whether a future would stay open after {@link #apply(MessageStatus)}. */
    synchronized boolean isOpenAfter(MessageStatus status) {
        return status.recipients().stream().anyMatch(recipient -> switch (recipient.state()) {
            case SENT -> delivered.containsKey(recipient.peer()) || read.containsKey(recipient.peer());
            case DELIVERED -> read.containsKey(recipient.peer());
            case READ, LEFT, EXPIRED -> false;
        });
    }

    /** Takes the answer of a status query as if its receipts had come, and fails the futures of peers that are not recipients. */
    void apply(MessageStatus status) {
        Set<String> recipients = new HashSet<>();
        for (MessageStatus.RecipientStatus recipient : status.recipients()) {
            recipients.add(recipient.peer());
            recipient.deliveredAt().ifPresent(at -> apply(Receipt.Kind.DELIVERED, recipient.peer(), at));
            if (recipient.state() != MessageStatus.State.SENT) {
                apply(Receipt.Kind.valueOf(recipient.state().name()), recipient.peer(), recipient.at());
            }
        }
        openFutures(peer -> !recipients.contains(peer))
                .forEach(future -> future.completeExceptionally(new PeerLinkException(
                        ErrorCode.UNKNOWN_NAME, "the peer is not a recipient of " + id, "", false)));
    }

    void failOpen(PeerLinkException error) {
        openFutures(peer -> true).forEach(future -> future.completeExceptionally(error));
    }

    private void apply(Receipt.Kind kind, String peer, Instant at) {
        apply(new Receipt(kind, peer, id.conversation(), id.sequence(), id.sequence(), at));
    }

    void apply(Receipt receipt) {
        synchronized (applying) {
            applyInOrder(receipt);
        }
    }

    private void applyInOrder(Receipt receipt) {
        List<BiConsumer<String, Receipt.Kind>> told;
        CompletableFuture<Instant> deliveredFuture;
        CompletableFuture<Instant> readFuture;
        synchronized (this) {
            Receipt before = latest.get(receipt.peer());
            if (before != null && !rises(before.kind(), receipt.kind())) {
                return;
            }
            latest.put(receipt.peer(), receipt);
            told = List.copyOf(listeners);
            deliveredFuture = delivered.get(receipt.peer());
            readFuture = read.get(receipt.peer());
        }
        if (deliveredFuture != null) {
            complete(deliveredFuture, receipt, Receipt.Kind.DELIVERED);
        }
        if (readFuture != null) {
            complete(readFuture, receipt, Receipt.Kind.READ);
        }
        told.forEach(listener -> listener.accept(receipt.peer(), receipt.kind()));
    }

    private static boolean rises(Receipt.Kind from, Receipt.Kind to) {
        return switch (from) {
            case DELIVERED -> to == Receipt.Kind.READ;
            case READ, LEFT, EXPIRED -> false;
        };
    }

    private static void complete(CompletableFuture<Instant> future, Receipt receipt, Receipt.Kind wanted) {
        switch (receipt.kind()) {
            case DELIVERED -> {
                if (wanted == Receipt.Kind.DELIVERED) {
                    future.complete(receipt.at());
                }
            }
            case READ -> future.complete(receipt.at());
            case LEFT ->
                future.completeExceptionally(new PeerLinkException(
                        ErrorCode.RECIPIENT_LEFT, receipt.peer() + " left the group before delivery", "", false));
            case EXPIRED ->
                future.completeExceptionally(new PeerLinkException(
                        ErrorCode.MESSAGE_EXPIRED,
                        "the message expired before " + receipt.peer() + " received it",
                        "",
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
