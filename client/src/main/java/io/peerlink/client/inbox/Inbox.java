package io.peerlink.client.inbox;

import io.peerlink.client.AckMode;
import io.peerlink.client.CursorStore.Position;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.MessageHandler;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.ReadMark;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.callback.Listeners;
import io.peerlink.client.callback.SerialExecutor;
import io.peerlink.client.encryption.Opened;
import io.peerlink.protocol.v1.Credit;
import io.peerlink.protocol.v1.Deliveries;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.InboxRange;
import io.peerlink.protocol.v1.Subscribe;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes deliveries from the stream to the handler, and computes the cursor from their confirmations.
 *
 * <p>An entry is in {@code toHandle} until the handler has processed it, and in {@code unconfirmed} until it is confirmed. The cursor stays
 * just before the oldest unconfirmed entry, so it never passes a message that the application is still processing, regardless of the order
 * of confirmations. The credit bounds both lists, because it is returned only on confirmation. {@link PrefetchCredit} also bounds the
 * unhandled bytes.
 *
 * <p>A message that ends before it reaches the handler is skipped. Either the router reports this, or {@link ExpiredDeliveries} detects it.
 *
 * <p>The session thread adds entries. One task at a time on the callback lane removes them and calls the handler without the lock. Any
 * thread may confirm. Guarded by itself.
 */
public final class Inbox {
    private static final long RETRY_MILLIS_MAX = 5_000;
    private static final Position NO_POSITION = new Position(0, 0);

    private final InboxSettings settings;
    private final SerialExecutor lane;
    private final InboxHost host;
    private final ReceiptBook receipts;
    private final StoredCursor stored;
    private final PrefetchCredit credit;
    private final ExpiredDeliveries expired;
    private final RejectedDeliveries rejected;
    private volatile @Nullable Replies replies;

    private final ArrayDeque<InboxEntry> toHandle = new ArrayDeque<>();
    private final ArrayDeque<InboxEntry> unconfirmed = new ArrayDeque<>();
    private @Nullable MessageHandler handler;
    private SubscribeOptions options = SubscribeOptions.auto();
    private boolean stopped;
    private boolean handling;
    private long received;
    private long confirmed;

    /** The entries from here to {@link #confirmed} are receipts, and nothing waits for their ack. 0 if there are none. */
    private long delayableFrom;

    /** The newest entry received, or else the stored cursor. The router verifies it on each new stream. */
    private Position newest = NO_POSITION;

    private boolean newestIsStored;
    private boolean subscribedBefore;
    /** The thread that is currently delivering an entry to the application. */
    private @Nullable Thread delivering;

    private @Nullable CompletableFuture<Void> deliveryEnded;
    private int failures;
    private boolean ackScheduled;

    /** Creates an unsubscribed inbox. Handlers run on {@code lane}. */
    public Inbox(InboxSettings settings, SerialExecutor lane, InboxHost host, ReceiptBook receipts) {
        this.settings = settings;
        this.lane = lane;
        this.host = host;
        this.receipts = receipts;
        this.stored = new StoredCursor(settings, lane, this::report);
        this.credit = new PrefetchCredit(settings.credit(), settings.prefetchBytes());
        this.expired = new ExpiredDeliveries(host, this::confirm);
        this.rejected = new RejectedDeliveries(host, this::confirm);
    }

    /** Enables request and reply. Call it before {@link #subscribe}. */
    public void replyWith(Replies requests) {
        replies = requests;
    }

    Replies replies() {
        return Objects.requireNonNull(replies, "replyWith was not called");
    }

    /** Starts to deliver messages to the handler. May be called only once. */
    public synchronized void subscribe(SubscribeOptions how, MessageHandler messages) {
        if (handler != null) {
            throw new IllegalStateException("this client has already subscribed");
        }
        if (stopped) {
            throw new PeerLinkException(ErrorCode.CLIENT_CLOSED, "the client is closed", "Build a new client.", false);
        }
        options = how;
        handler = Objects.requireNonNull(messages, "handler");
    }

    /** Stops delivery. Unhandled entries are dropped here and remain in the router's inbox. */
    public synchronized void stop() {
        stopped = true;
        toHandle.clear();
    }

    /** Returns true if the inbox is subscribed and not stopped. */
    public synchronized boolean isSubscribed() {
        return handler != null && !stopped;
    }

    /** Returns true if this inbox may send confirmations to the router. */
    public synchronized boolean mayConfirm() {
        return handler != null && options.ackMode() != AckMode.NEVER;
    }

    /** Returns true if this inbox may confirm messages. A receipts-only subscription never sees them, so it may not. */
    private synchronized boolean mayConfirmMessages() {
        return mayConfirm() && !options.receiptsOnly();
    }

    /**
     * Returns true if the stored cursor has been loaded. Otherwise wakes the session once it is. Session thread only.
     *
     * @param cluster the cluster's id
     */
    public boolean knowsCursor(String cluster) {
        return stored.isKnown(cluster, host::wake);
    }

    /**
     * Builds the Subscribe frame for a new stream. It resumes after the last received entry, with the unused credit. Session thread only.
     *
     * @param cursor the peer's confirmed sequence at the router
     * @param head the newest sequence in the router's inbox
     */
    public synchronized Subscribe subscribeFrame(long cursor, long head) {
        delayableFrom = 0;
        if (subscribedBefore) {
            // The router verifies only the newest entry. After a rollback, the sequences that it skipped beyond that
            // entry may hold new messages.
            retreatTo(Math.max(newest.inboxSequence(), cursor));
        } else {
            newest = stored.take(head);
            newestIsStored = true;
            confirmed = newest.inboxSequence();
            received = confirmed;
        }
        int free = stopped ? 0 : settings.credit() - unconfirmed.size();
        Subscribe.Builder frame = Subscribe.newBuilder()
                .setCredit(Math.max(1, free))
                .setCreditBytes(credit.restart())
                .setAfterInboxSequence(received)
                .setReceiptsOnly(options.receiptsOnly())
                .setResume(subscribedBefore)
                .setReportGaps(true)
                .setReportNotices(true)
                .setReportFailures(true);
        if (newest.inboxSequence() > 0) {
            frame.getLastReceivedBuilder()
                    .setInboxSequence(newest.inboxSequence())
                    .setAtMs(newest.atMs());
        }
        if (!subscribedBefore) {
            // The subscription starts after the router's cursor, even if this stream breaks before its first frame.
            received = Math.max(received, cursor);
            subscribedBefore = true;
        }
        if (mayConfirmMessages()) {
            InboxEntry oldest = unconfirmed.peek();
            frame.setReportEndedAfter(oldest == null ? received : oldest.sequence() - 1);
        }
        return frame.build();
    }

    private void retreatTo(long sequence) {
        received = Math.min(received, sequence);
        confirmed = Math.min(confirmed, sequence);
        InboxEntry last = unconfirmed.peekLast();
        if (last != null) {
            last.coverAtMost(sequence);
        }
    }

    /** Returns the sequence of the newest entry that this client knows to exist. Thread-safe. */
    public synchronized long newestSequence() {
        return newest.inboxSequence();
    }

    /**
     * Discards the stored cursor, which belongs to another history of the cluster. Session thread only.
     *
     * @return false, without changing anything, if this client has already received entries
     */
    public synchronized boolean discardStoredCursor() {
        if (!newestIsStored) {
            return false;
        }
        newest = NO_POSITION;
        received = 0;
        confirmed = 0;
        subscribedBefore = false;
        return true;
    }

    /**
     * Queues deliveries and drops duplicates. Session thread only.
     *
     * @return false, without changing anything, if the frame contains a malformed message
     */
    public boolean receive(Deliveries frame) {
        if (!frame.getDeliveriesList().stream().allMatch(InboxEntry::isWellFormed)) {
            return false;
        }
        synchronized (this) {
            if (handler == null || stopped) {
                return true;
            }
            expired.noteClock(frame.getClockMs());
            take(frame.getDeliveriesList());
            markEnded(frame.getEndedList());
            received = Math.max(received, frame.getUpToInboxSequence());
            InboxEntry last = unconfirmed.peekLast();
            if (last != null) {
                last.coverUpTo(frame.getUpToInboxSequence());
            } else if (!options.receiptsOnly()) {
                // Not for a receipts-only subscription, where each filtered message would trigger a useless ack.
                delayableFrom = frame.getUpToInboxSequence() > confirmed ? 0 : delayableFrom;
                confirmed = Math.max(confirmed, frame.getUpToInboxSequence());
            }
        }
        resumeHandling();
        return true;
    }

    /** Schedules the handling of queued entries. The session also calls this periodically, in case an error stopped it. Thread-safe. */
    public void resumeHandling() {
        synchronized (this) {
            if (handling || toHandle.isEmpty()) {
                return;
            }
            handling = true;
        }
        try {
            lane.execute(this::handleAll);
        } catch (Throwable e) {
            handlingFailed();
            throw e;
        }
    }

    /** Adds all deliveries, or none if memory runs out. An entry that is not in both lists must be redelivered. */
    private void take(List<Delivery> deliveries) {
        List<InboxEntry> fresh = new ArrayList<>();
        long last = received;
        int repeats = 0;
        long bytes = 0;
        long repeatedBytes = 0;
        for (Delivery delivery : deliveries) {
            for (int offset = 0; offset < InboxEntry.length(delivery); offset++) {
                InboxEntry entry = new InboxEntry(delivery, offset);
                bytes += entry.bodyBytes();
                if (entry.sequence() <= last) {
                    repeats++;
                    repeatedBytes += entry.bodyBytes();
                } else {
                    last = entry.sequence();
                    fresh.add(entry);
                }
            }
        }
        // ArrayDeque.addAll grows the array first, so each call adds all entries or none.
        unconfirmed.addAll(fresh);
        try {
            toHandle.addAll(fresh);
        } catch (OutOfMemoryError e) {
            for (int i = 0; i < fresh.size(); i++) {
                unconfirmed.removeLast();
            }
            throw e;
        }
        received = last;
        credit.received(bytes);
        credit.handled(repeatedBytes);
        credit.confirmed(repeats);
        if (!fresh.isEmpty()) {
            newest = new Position(last, fresh.getLast().atMs());
            newestIsStored = false;
        }
    }

    /** Marks the unconfirmed messages in these ranges as ended. Both the ranges and the entries are in ascending order. */
    private void markEnded(List<InboxRange> ranges) {
        int next = 0;
        for (InboxEntry entry : unconfirmed) {
            while (next < ranges.size() && ranges.get(next).getLast() < entry.sequence()) {
                next++;
            }
            if (next == ranges.size()) {
                return;
            }
            if (entry.isMessage() && ranges.get(next).getFirst() <= entry.sequence()) {
                entry.end();
            }
        }
    }

    private void handleAll() {
        try {
            while (true) {
                InboxEntry entry;
                MessageHandler messages;
                boolean skip;
                boolean wasRejected;
                synchronized (this) {
                    endDelivery();
                    entry = toHandle.peek();
                    messages = handler;
                    if (entry == null || messages == null || stopped) {
                        handling = false;
                        return;
                    }
                    delivering = Thread.currentThread();
                    skip = entry.hasEnded() || expired.isOverdue(entry);
                    wasRejected = entry.isRejected();
                }
                if (wasRejected) {
                    dequeue(entry);
                } else if (skip) {
                    skip(entry);
                } else if (isClaimed(entry)) {
                    dequeue(entry);
                    confirm(entry);
                } else if (awaitsRequests(entry)) {
                    return;
                } else if (!handle(entry, messages)) {
                    endDelivery();
                    host.after(retryDelay(), () -> lane.execute(this::handleAll));
                    return;
                }
            }
        } catch (Throwable e) {
            handlingFailed();
            throw e;
        }
    }

    private boolean isClaimed(InboxEntry entry) {
        Replies requests = replies;
        return requests != null && !entry.messages().getInReplyTo().isEmpty() && requests.claims(entry.messages());
    }

    /**
     * Returns true if handling is paused until the outcomes of sent requests are known. A reply can arrive before the outcome of its
     * request.
     */
    private boolean awaitsRequests(InboxEntry entry) {
        Replies requests = replies;
        if (requests == null || entry.messages().getInReplyTo().isEmpty() || !entry.beginAwaitingRequests()) {
            return false;
        }
        endDelivery();
        requests.requestsIdentified().whenComplete((nothing, failure) -> lane.execute(this::handleAll));
        return true;
    }

    private synchronized void handlingFailed() {
        handling = false;
        endDelivery();
    }

    private synchronized void endDelivery() {
        delivering = null;
        CompletableFuture<Void> awaited = deliveryEnded;
        if (awaited != null) {
            deliveryEnded = null;
            awaited.complete(null);
        }
    }

    /**
     * Returns a future that completes when the running handler call has returned, and all entries handled or skipped so far are confirmed
     * locally. Inside the handler it is already complete. Dependent stages must not block. Thread-safe.
     */
    @SuppressWarnings("ReferenceEquality") // Threads are compared by identity.
    public synchronized CompletableFuture<Void> idle() {
        if (delivering == Thread.currentThread()) {
            return CompletableFuture.completedFuture(null);
        }
        if (delivering == null) {
            return endingsSettled();
        }
        if (deliveryEnded == null) {
            deliveryEnded = new CompletableFuture<>();
        }
        return deliveryEnded.thenCompose(ended -> endingsSettled());
    }

    private CompletableFuture<Void> endingsSettled() {
        return CompletableFuture.allOf(expired.settled(), rejected.settled());
    }

    private void skip(InboxEntry entry) {
        boolean endedAtRouter;
        synchronized (this) {
            endedAtRouter = entry.hasEnded();
        }
        dequeue(entry);
        if (endedAtRouter || !mayConfirmMessages()) {
            confirm(entry);
        } else {
            expired.skip(entry);
        }
    }

    private void dequeue(InboxEntry entry) {
        boolean grant;
        synchronized (this) {
            toHandle.poll();
            failures = 0;
            credit.handled(entry.bodyBytes());
            grant = credit.isDue();
        }
        if (grant) {
            host.wake();
        }
    }

    private boolean handle(InboxEntry entry, MessageHandler messages) {
        boolean isMessage = entry.isMessage();
        if (isMessage) {
            InboxMessage message;
            try {
                Opened opened = entry.opened(settings.opener());
                synchronized (this) {
                    entry.countAttempt();
                }
                message = new InboxMessage(this, entry, opened);
            } catch (Throwable e) {
                report("cannot decrypt a message", e);
                return false;
            }
            try {
                messages.onMessage(message);
            } catch (Throwable e) {
                notifyListener(errors -> errors.handlerFailed(message, e));
                int limit = options().maxAttempts();
                if (limit > 0 && message.attempt() >= limit) {
                    reject(entry, Failures.reason(e));
                } else if (!isRejected(entry)) {
                    return false;
                }
            } finally {
                // A handler's interrupt would fail the cursor store and every later call on this thread.
                Thread.interrupted();
            }
        } else {
            entry.receipt().ifPresent(receipt -> receipts.record(receipt, this::report));
            entry.notice().ifPresent(notice -> receipts.announce(notice, this::report));
            entry.gap().ifPresent(gap -> notifyListener(errors -> errors.deliveryGap(gap)));
        }
        // AckMode.NEVER also confirms the entry locally, although the router is never notified.
        boolean auto = options().ackMode() != AckMode.MANUAL && accept(entry);
        // A stored cursor is confirmed after a restart, so it must not pass a skipped message that has not ended yet.
        if (auto && expired.isEmpty() && rejected.isEmpty()) {
            save(entry);
        }
        dequeue(entry);
        if (auto || !isMessage) {
            confirm(entry);
        }
        return true;
    }

    /** Handles a manual acknowledgement. It is ignored in other modes. Thread-safe. */
    void ackManually(InboxEntry entry) {
        if (options().ackMode() == AckMode.MANUAL && entry.isMessage() && accept(entry)) {
            confirm(entry);
        }
    }

    /** Marks the entry as accepted, so that it can no longer be rejected. Returns false if it was already rejected. */
    private synchronized boolean accept(InboxEntry entry) {
        return entry.decide(false) || !entry.isRejected();
    }

    synchronized boolean hasEnded(InboxEntry entry) {
        return entry.hasEnded();
    }

    /** Returns true if the message has not ended, and is either unconfirmed or in the handler that the calling thread runs. */
    @SuppressWarnings("ReferenceEquality") // Threads and entries are compared by identity.
    synchronized boolean isBeingHandled(InboxEntry entry) {
        return !entry.hasEnded()
                && (!entry.confirmed() || (delivering == Thread.currentThread() && toHandle.peek() == entry));
    }

    private synchronized boolean isRejected(InboxEntry entry) {
        return entry.isRejected();
    }

    /** Ends a message as FAILED, unless it is already acknowledged or rejected. Any thread. */
    void reject(InboxEntry entry, String reason) {
        Objects.requireNonNull(reason, "reason");
        Runnable request;
        synchronized (this) {
            if (!mayConfirmMessages() || !entry.decide(true)) {
                return;
            }
            request = rejected.add(entry, reason);
        }
        request.run();
    }

    private void confirm(InboxEntry entry) {
        InboxEntry last = null;
        boolean wake;
        synchronized (this) {
            entry.confirm();
            for (InboxEntry first = unconfirmed.peek();
                    first != null && first.confirmed();
                    first = unconfirmed.peek()) {
                if (first.isMessage() || first.confirmTo() != confirmed + 1) {
                    delayableFrom = 0;
                } else if (delayableFrom == 0) {
                    delayableFrom = confirmed + 1;
                }
                confirmed = Math.max(confirmed, first.confirmTo());
                unconfirmed.remove();
                credit.confirmed(1);
                last = first;
            }
            if (last == null) {
                return;
            }
            wake = !ackScheduled || credit.isDue();
        }
        save(last);
        if (wake) {
            host.wake();
        }
    }

    private void save(InboxEntry entry) {
        if (settings.cursorStore().isPresent() && mayConfirmMessages()) {
            stored.save(entry.sequence(), entry.atMs());
        }
    }

    /** Returns the inbox sequence that may be confirmed to the router. Thread-safe. */
    public synchronized long confirmed() {
        return confirmed;
    }

    /** Returns the part of {@link #confirmed} whose ack must not be delayed. Thread-safe. */
    public synchronized long urgentlyConfirmed() {
        return delayableFrom == 0 ? confirmed : Math.min(confirmed, delayableFrom - 1);
    }

    /** Returns {@link #confirmed} for a caller that waits for its ack. Thread-safe. */
    public synchronized long expediteAck() {
        delayableFrom = 0;
        return confirmed;
    }

    /** Returns the number of entries that were received but not yet handled. Thread-safe. */
    public synchronized int waiting() {
        return toHandle.size();
    }

    /** Returns and resets the credit to grant, if it is large enough to justify a frame. Session thread only. */
    public synchronized Optional<Credit> takeCredit() {
        return credit.take();
    }

    /** Records whether the session has already scheduled an ack, in which case confirmations need not wake it. */
    public synchronized void ackScheduled(boolean scheduled) {
        ackScheduled = scheduled;
    }

    /**
     * Returns the inbox sequence that must be confirmed before a read mark can be sent: the message's own if it is still unconfirmed, and
     * otherwise the current cursor. Thread-safe.
     *
     * @param upToSequence 0 for the conversation's newest message that was passed to the handler
     */
    public synchronized long neededFor(String conversation, long upToSequence) {
        if (!mayConfirmMessages()) {
            // This session never confirms messages. Either another session has confirmed this one, or the router
            // decides.
            return 0;
        }
        long needed = expediteAck();
        for (InboxEntry entry : unconfirmed) {
            boolean covered = upToSequence == 0 ? entry.attempts() > 0 : entry.messageSequence() <= upToSequence;
            if (entry.isMessage()
                    && covered
                    && entry.messages().getConversation().equals(conversation)) {
                needed = entry.sequence();
            }
        }
        return needed;
    }

    CompletableFuture<ReadMark> markRead(String conversation, long upToSequence, long inboxSequence) {
        return host.markRead(conversation, upToSequence, inboxSequence);
    }

    private synchronized SubscribeOptions options() {
        return options;
    }

    private synchronized Duration retryDelay() {
        long first = options.backoff().toMillis();
        long millis = Math.min(Math.max(first, RETRY_MILLIS_MAX), first << Math.min(failures, 13));
        failures++;
        return Duration.ofMillis(millis);
    }

    private void report(String what, Throwable cause) {
        notifyListener(errors -> errors.failed(
                new PeerLinkException(ErrorCode.INTERNAL, what + ": " + Failures.reason(cause), "", true, cause)));
    }

    private void notifyListener(Consumer<ErrorListener> failure) {
        Listeners.call(() -> failure.accept(settings.errors()));
    }
}
