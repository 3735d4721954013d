package io.peerlink.client.inbox;

import io.peerlink.client.AckMode;
import io.peerlink.client.CursorStore.Position;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.MessageHandler;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.ReadMark;
import io.peerlink.client.SubscribeOptions;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * From the stream to the handler and back to the cursor.
 *
 * <p>An entry is first <i>to handle</i>, and from its arrival until its confirmation also <i>unconfirmed</i>. The cursor is
 * what lies before the oldest unconfirmed entry, so it never passes a message that the program is still busy with, in
 * whatever order the program confirms. Both lists are bounded by the credit: it is granted again on confirmation only.
 * {@link PrefetchCredit} also bounds the bytes to handle.
 *
 * <p>A message that ends before its turn is skipped: the router reports it, or {@link ExpiredDeliveries} finds it overdue.
 *
 * <p>Threads: the session thread puts in; one task at a time on the callback lane takes out and calls the handler without
 * the lock; confirmations come from any thread. Guarded by itself.
 */
public final class Inbox {
    private static final Logger LOGGER = LoggerFactory.getLogger(Inbox.class);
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
    /** The newest entry received, or else the stored cursor. The router verifies it on each new stream. */
    private Position newest = NO_POSITION;

    private boolean newestIsStored;
    private boolean subscribedBefore;
    /** The thread that is giving an entry to the program. */
    private @Nullable Thread delivering;

    private @Nullable CompletableFuture<Void> deliveryEnded;
    private int failures;
    private boolean ackScheduled;

    /** An inbox that is not subscribed. Handlers run on {@code lane}. */
    public Inbox(InboxSettings settings, SerialExecutor lane, InboxHost host, ReceiptBook receipts) {
        this.settings = settings;
        this.lane = lane;
        this.host = host;
        this.receipts = receipts;
        this.stored = new StoredCursor(settings, lane, this::report);
        this.credit = new PrefetchCredit(settings.credit(), settings.prefetchBytes());
        this.expired = new ExpiredDeliveries(host, this::confirm);
        this.rejected = new RejectedDeliveries(host, this::confirm, this::report);
    }

    /** Enables request and reply. Call it before {@link #subscribe}. */
    public void replyWith(Replies requests) {
        replies = requests;
    }

    Replies replies() {
        return Objects.requireNonNull(replies, "replyWith was not called");
    }

    /** Starts receiving into {@code messages}. Once. */
    public synchronized void subscribe(SubscribeOptions how, MessageHandler messages) {
        if (handler != null) {
            throw new IllegalStateException("this client has already subscribed");
        }
        options = how;
        handler = messages;
    }

    /** Stops: what was not handled is forgotten here and stays with the router. */
    public synchronized void stop() {
        stopped = true;
        toHandle.clear();
    }

    /** Whether deliveries are wanted. */
    public synchronized boolean isSubscribed() {
        return handler != null && !stopped;
    }

    /** Whether this inbox may confirm anything to the router. */
    public synchronized boolean mayConfirm() {
        return handler != null && options.ackMode() != AckMode.NEVER;
    }

    /** Receipts alone say nothing about the messages between them. */
    private synchronized boolean mayConfirmMessages() {
        return mayConfirm() && !options.receiptsOnly();
    }

    /**
     * Whether the stored cursor is known, behind which to subscribe. If not yet, it wakes the session then. Session thread.
     *
     * @param cluster the cluster's id
     */
    public boolean knowsCursor(String cluster) {
        return stored.isKnown(cluster, host::wake);
    }

    /**
     * What to say on a new stream: go on behind what was received here, with the credit that is free. Session thread.
     *
     * @param cursor the peer's confirmed sequence at the router
     * @param head the newest sequence in the router's inbox
     */
    public synchronized Subscribe subscribeFrame(long cursor, long head) {
        if (subscribedBefore) {
            // The router verifies entries only. What it skipped behind the newest one may be messages after a rollback.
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
                .setReportFailures(true);
        if (newest.inboxSequence() > 0) {
            frame.getLastReceivedBuilder()
                    .setInboxSequence(newest.inboxSequence())
                    .setAtMs(newest.atMs());
        }
        if (!subscribedBefore) {
            // The subscription starts behind the router's cursor, also if this stream breaks before its first frame.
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

    /** The sequence of the newest entry that this client knows to exist. Any thread. */
    public synchronized long newestSequence() {
        return newest.inboxSequence();
    }

    /**
     * Starts again without the stored cursor, which belongs to another history of the cluster. Session thread.
     *
     * @return false if this client has received entries itself; then nothing changes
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
     * Takes deliveries in; repeats are dropped. Session thread.
     *
     * @return false if there are messages in it that cannot be; then nothing was done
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
                // Else each message that was left out would bring a confirmation that confirms nothing.
                confirmed = Math.max(confirmed, frame.getUpToInboxSequence());
            }
        }
        goOn();
        return true;
    }

    /** Sees to it that what waits is handled. The session looks here now and then, in case that a fault ended it. Any thread. */
    public void goOn() {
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

    /** All of them or, if there is no memory, none: what is not in both lists must come again. */
    private void take(List<Delivery> deliveries) {
        List<InboxEntry> fresh = new ArrayList<>();
        long last = received;
        int repeats = 0;
        long bytes = 0;
        long repeatedBytes = 0;
        for (Delivery delivery : deliveries) {
            for (int place = 0; place < InboxEntry.length(delivery); place++) {
                InboxEntry entry = new InboxEntry(delivery, place);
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
        // Each makes room before it adds anything.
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
            newest = new Position(last, fresh.get(fresh.size() - 1).atMs());
            newestIsStored = false;
        }
    }

    /** Both the ranges and the entries are ascending. */
    private void markEnded(List<InboxRange> ranges) {
        int next = 0;
        for (InboxEntry entry : toHandle) {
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

    /** A reply can arrive before the outcome of its request. Returns true if handling resumes once the outcomes are known. */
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
     * Completes when the running handler call has returned, and what was handled or skipped until then counts as confirmed here. Inside that
     * call it is complete at once. Dependent stages must not block. Any thread.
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
                tell(errors -> errors.handlerFailed(message, e));
                int limit = options().maxAttempts();
                if (limit > 0 && message.attempt() >= limit) {
                    reject(entry, Failures.reason(e));
                } else if (!isRejected(entry)) {
                    return false;
                }
            }
        } else {
            entry.receipt(receipts.reportsFailures()).ifPresent(receipt -> receipts.record(receipt, this::report));
            entry.gap().ifPresent(gap -> tell(errors -> errors.deliveryGap(gap)));
        }
        // What is never confirmed to the router is done with here all the same.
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

    /** A confirmation by the program; with AUTO the handler's return decides instead. Any thread. */
    void ackByProgram(InboxEntry entry) {
        if (options().ackMode() == AckMode.MANUAL && entry.isMessage() && accept(entry)) {
            confirm(entry);
        }
    }

    /** Returns false if the entry was rejected; otherwise it can no longer be. */
    private synchronized boolean accept(InboxEntry entry) {
        return entry.decide(false) || !entry.isRejected();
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

    /** What may be confirmed to the router. Any thread. */
    public synchronized long confirmed() {
        return confirmed;
    }

    /** Received and not handled. Any thread. */
    public synchronized int waiting() {
        return toHandle.size();
    }

    /** Takes the credit to grant, if it is enough to be worth a frame. Session thread. */
    public synchronized Optional<Credit> takeCredit() {
        return credit.take();
    }

    /** Whether the session thread will look here soon by itself, so that it need not be woken for each message. */
    public synchronized void ackScheduled(boolean scheduled) {
        ackScheduled = scheduled;
    }

    /**
     * The inbox sequence that must be confirmed before a read mark on this message can be: its own if it is here, else all
     * that was handled. Any thread.
     *
     * @param upToSequence 0: the newest message of the conversation that was given to the handler
     */
    public synchronized long neededFor(String conversation, long upToSequence) {
        if (!mayConfirmMessages()) {
            // This session never does; another one did, or the router will refuse.
            return 0;
        }
        long needed = confirmed;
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
        tell(errors -> errors.failed(
                new PeerLinkException(ErrorCode.INTERNAL, what + ": " + cause.getMessage(), "", true, cause)));
    }

    private void tell(Consumer<ErrorListener> failure) {
        try {
            failure.accept(settings.errors());
        } catch (Throwable e) {
            // Whatever it throws, the messages behind this one must come.
            LOGGER.warn("an error listener threw an exception", e);
        }
    }
}
