package io.peerlink.client;

import io.peerlink.client.encryption.ContentMetadata;
import io.peerlink.client.inbox.Failures;
import io.peerlink.client.session.Rpc;
import io.peerlink.client.session.Session;
import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AwaitReplyRequest;
import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.Messages;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one client that wait for their replies.
 *
 * <p>Each request polls with AwaitReply. At most {@value #CALLS_MAX} calls are open, and the other requests take turns. Guarded
 * by itself. Futures complete on the session thread or the caller's, so dependent stages must not block.
 */
final class PendingReplies {
    private static final int CALLS_MAX = 64;
    private static final int PENDING_MAX = 10_000;
    private static final int RECENT_MAX = 10_000;
    /** The long-poll duration. It is short because a request must wait for a free slot when all calls are in use. */
    private static final long WAIT_MILLIS = 1_000;

    private static final long CONTENDED_WAIT_MILLIS = 100;
    /** How long after its deadline a request waits for the routers to report its state. */
    private static final long GRACE_NANOS = 1_000_000_000;

    /** A reply, and the id of the request that it answers. */
    record Reply(MessageId request, Messages message) {}

    private static final class Pending {
        private final long deadlineNanos;
        private final CompletableFuture<Reply> future = new CompletableFuture<>();
        private final CompletableFuture<Void> identified = new CompletableFuture<>();
        private @Nullable MessageId id;
        private @Nullable Reply reply;
        private MessageStatus.@Nullable State delivered;
        private @Nullable Future<?> call;

        Pending(long deadlineNanos) {
            this.deadlineNanos = deadlineNanos;
        }
    }

    private final Session session;
    private final Set<Pending> unidentified = new HashSet<>();
    private final Set<Pending> turns = new LinkedHashSet<>();
    private final Set<MessageId> awaited = new HashSet<>();
    /** Finished requests, oldest first. */
    private final Set<MessageId> recent = new LinkedHashSet<>();

    private int calls;
    private boolean starting;

    PendingReplies(Session session) {
        this.session = session;
    }

    /** Sends a request with {@code send}, and waits for its reply. Cancelling the future ends the wait. */
    CompletableFuture<Reply> request(long deadlineNanos, Supplier<CompletableFuture<SendReceipt>> send) {
        Pending pending = new Pending(deadlineNanos);
        synchronized (this) {
            if (unidentified.size() + awaited.size() >= PENDING_MAX) {
                return CompletableFuture.failedFuture(new PeerLinkException(
                        ErrorCode.WINDOW_FULL,
                        "not sent: too many requests wait for a reply (limit " + PENDING_MAX + ")",
                        "Wait for earlier requests to end.",
                        true));
            }
            unidentified.add(pending);
        }
        CompletableFuture<SendReceipt> sending;
        try {
            sending = send.get();
        } catch (RuntimeException e) {
            sent(pending, null, e);
            throw e;
        }
        Future<?> timer = session.timer(deadlineNanos + GRACE_NANOS - session.nanoTime(), () -> overdue(pending));
        pending.future.whenComplete((reply, failure) -> {
            timer.cancel(false);
            retire(pending);
        });
        sending.whenComplete((receipt, failure) -> sent(pending, receipt, failure));
        return pending.future;
    }

    /** Returns true if the messages answer a pending or recent request. */
    synchronized boolean claims(Messages run) {
        return run.getGroup().isEmpty()
                && new ContentMetadata(List.of(), run.getInReplyTo())
                        .replyTarget()
                        .filter(id -> awaited.contains(id) || recent.contains(id))
                        // Only the recipient can reply to a direct message.
                        .filter(id -> id.conversation().indexOf('~') < 0
                                || id.conversation().equals(run.getConversation()))
                        .isPresent();
    }

    /** Completes when each request made so far has its id or has failed. */
    synchronized CompletableFuture<Void> identified() {
        return CompletableFuture.allOf(
                unidentified.stream().map(pending -> pending.identified).toArray(CompletableFuture<?>[]::new));
    }

    private synchronized void sent(Pending pending, @Nullable SendReceipt receipt, @Nullable Throwable failure) {
        unidentified.remove(pending);
        if (receipt == null) {
            pending.future.completeExceptionally(Objects.requireNonNull(failure));
        } else {
            pending.id = receipt.id();
            awaited.add(receipt.id());
            turns.add(pending);
            if (pending.future.isDone()) {
                retire(pending);
            }
        }
        pending.identified.complete(null);
        startCalls();
    }

    private synchronized void retire(Pending pending) {
        turns.remove(pending);
        if (pending.id != null && awaited.remove(pending.id)) {
            recent.add(pending.id);
            if (recent.size() > RECENT_MAX) {
                recent.remove(recent.iterator().next());
            }
        }
    }

    private void startCalls() {
        // On a closed client each call fails at once, which would otherwise recurse for every waiting request.
        if (starting) {
            return;
        }
        starting = true;
        try {
            while (calls < CALLS_MAX && !turns.isEmpty()) {
                Pending pending = turns.iterator().next();
                turns.remove(pending);
                poll(
                        pending,
                        Objects.requireNonNull(pending.id),
                        turns.isEmpty() ? WAIT_MILLIS : CONTENDED_WAIT_MILLIS);
            }
        } finally {
            starting = false;
        }
    }

    private void poll(Pending pending, MessageId id, long waitMillis) {
        call(
                pending,
                Rpc.AWAIT_REPLY,
                () -> {
                    long leftMillis = TimeUnit.NANOSECONDS.toMillis(pending.deadlineNanos - session.nanoTime()) + 1;
                    return AwaitReplyRequest.newBuilder()
                            .setConversation(id.conversation())
                            .setSequence(id.sequence())
                            .setWaitMs((int) Math.max(0, Math.min(waitMillis, leftMillis)))
                            .build();
                },
                (response, failure) -> {
                    if (response == null) {
                        pending.future.completeExceptionally(Objects.requireNonNull(failure));
                    } else if (!pending.future.isDone()) {
                        polled(pending, id, response);
                    }
                });
    }

    private <Q, R> void call(
            Pending pending, Rpc<Q, R> rpc, Supplier<Q> request, BiConsumer<@Nullable R, @Nullable Throwable> then) {
        calls++;
        CompletableFuture<R> call = session.calls().call(rpc, request);
        pending.call = call;
        call.whenComplete((response, failure) -> {
            synchronized (this) {
                calls--;
                then.accept(response, failure);
                startCalls();
            }
        });
    }

    private void polled(Pending pending, MessageId id, AwaitReplyResponse response) {
        if (response.hasReply()) {
            // Acknowledge first, so that an application that exits after the reply leaves nothing in its inbox.
            Reply reply = new Reply(id, response.getReply());
            pending.reply = reply;
            call(
                    pending,
                    Rpc.ACKNOWLEDGE_REPLY,
                    () -> AcknowledgeRequest.newBuilder()
                            .setCursor(response.getCursor())
                            .build(),
                    (done, failure) -> pending.future.complete(reply));
            return;
        }
        switch (response.getState()) {
            case FAILED -> {
                Failure failure = Failures.of(response.getFailure());
                pending.future.completeExceptionally(new NoReplyException(
                        ErrorCode.MESSAGE_FAILED,
                        Failures.describe(id, response.getPeer(), failure),
                        id,
                        MessageStatus.State.FAILED,
                        failure));
            }
            case LEFT ->
                pending.future.completeExceptionally(new NoReplyException(
                        ErrorCode.RECIPIENT_LEFT,
                        "the recipient of " + id + " left before delivery",
                        id,
                        MessageStatus.State.LEFT,
                        null));
            case EXPIRED -> {
                if (response.getCancelled()) {
                    pending.future.completeExceptionally(new NoReplyException(
                            ErrorCode.MESSAGE_CANCELLED,
                            "request " + id + " was cancelled",
                            id,
                            MessageStatus.State.CANCELLED,
                            null));
                } else {
                    timeOut(pending, id, MessageStatus.State.EXPIRED);
                }
            }
            case DELIVERED -> pollAgain(pending, id, MessageStatus.State.DELIVERED);
            case READ -> pollAgain(pending, id, MessageStatus.State.READ);
            case RECEIPT_KIND_UNSPECIFIED, UNRECOGNIZED -> pollAgain(pending, id, MessageStatus.State.SENT);
        }
    }

    private void pollAgain(Pending pending, MessageId id, MessageStatus.State state) {
        if (state != MessageStatus.State.SENT) {
            pending.delivered = state;
        }
        if (session.nanoTime() - pending.deadlineNanos >= 0) {
            timeOut(pending, id, state);
        } else {
            turns.add(pending);
        }
    }

    private synchronized void overdue(Pending pending) {
        if (pending.reply != null) {
            pending.future.complete(pending.reply);
        } else if (pending.id != null) {
            timeOut(pending, pending.id, pending.delivered);
        } else {
            pending.future.completeExceptionally(new PeerLinkException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "no leader accepted the request in time; it may still be sent",
                    "Check the history before you repeat the request.",
                    false));
        }
        if (pending.call != null) {
            pending.call.cancel(false);
        }
    }

    private static void timeOut(Pending pending, MessageId id, MessageStatus.@Nullable State state) {
        String delivery = state == null
                ? "no leader reported whether it was delivered"
                : state == MessageStatus.State.DELIVERED || state == MessageStatus.State.READ
                        ? "it was delivered"
                        : "no recipient has confirmed it";
        pending.future.completeExceptionally(new NoReplyException(
                ErrorCode.REQUEST_TIMED_OUT, "no reply to " + id + " in time; " + delivery, id, state, null));
    }
}
