package io.peerlink.client.session;

import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.outbox.RecentRequests;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.EraseSelfRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes unary calls with the session's token. Every call is safe to repeat, so a failed one is retried on the new leader, with the new
 * token, until the request timeout.
 *
 * <p>A call that changes state fails with OUTCOME_UNKNOWN if it was sent but has no response by then. The same applies if the session
 * ends first, because the change itself may have ended it, and if a retry is refused after a lost response.
 *
 * <p>Any thread may start a call; attempts run on the session thread. At most {@value #OPEN_MAX} calls are open.
 */
public final class Queries {
    private static final int OPEN_MAX = 1_000;
    /** The maximum number of calls in flight. It is low because other sessions may share the connection. */
    private static final int IN_FLIGHT_MAX = 16;

    private static final long RETRY_NANOS = 50_000_000;
    private static final long POLL_MS_MAX = 60_000;
    /** The errors that are retried. */
    private static final Set<ErrorCode> RETRIED = EnumSet.of(
            ErrorCode.NOT_LEADER,
            ErrorCode.UNAVAILABLE,
            ErrorCode.UNAUTHENTICATED,
            ErrorCode.OVERLOADED,
            // A new cluster raises its format within a second or two.
            ErrorCode.UPGRADE_PENDING,
            ErrorCode.SHUTTING_DOWN);

    private final SessionSettings settings;
    private final SessionThread thread;
    private final Supplier<Optional<LiveStream>> stream;
    private final Executor answers;
    private final LongSupplier nanoTime;
    /** The open calls, in submission order. */
    private final Set<Query<?, ?>> open = Collections.synchronizedSet(new LinkedHashSet<>());

    private volatile @Nullable PeerLinkException closed;
    /** The number of calls in flight. This field and {@code held} are confined to the session thread. */
    private int inFlight;

    private final ArrayDeque<Query<?, ?>> held = new ArrayDeque<>();

    Queries(
            SessionSettings settings,
            SessionThread thread,
            Supplier<Optional<LiveStream>> stream,
            Executor answers,
            LongSupplier nanoTime) {
        this.settings = settings;
        this.thread = thread;
        this.stream = stream;
        this.answers = answers;
        this.nanoTime = nanoTime;
    }

    /** Returns true if a retry may succeed. A JWT can expire during a call, and the session then attaches with a new one. */
    static boolean isRetried(ErrorCode code, Credential credential) {
        return RETRIED.contains(code) || (code == ErrorCode.BAD_TOKEN && credential.isRenewable());
    }

    /** Shortens the wait of a long poll, so that its response arrives before the request timeout. */
    public int pollMs(Duration wait) {
        return (int) Math.max(
                0,
                Math.min(
                        Math.min(wait.toMillis(), POLL_MS_MAX),
                        settings.requestTimeout().toMillis() / 2));
    }

    /** Calls a method that is safe to repeat. A long poll must wait at most {@link #pollMs}. */
    public <Q, R> CompletableFuture<R> call(Rpc<Q, R> rpc, Q request) {
        return start(rpc, live -> request, answers);
    }

    /**
     * Like {@link #call}, but completes the future on the session thread, so dependent stages must not block. Use it for a response that a
     * send needs: the application's executor may be blocked waiting for that send.
     */
    public <Q, R> CompletableFuture<R> callOnSessionThread(Rpc<Q, R> rpc, Q request) {
        return start(rpc, live -> request, Runnable::run);
    }

    /**
     * Rotates the peer's key. The request is signed for the current stream, so each attempt builds a new one. A retry is safe because the
     * rotation is a compare-and-set.
     */
    public CompletableFuture<Void> rotateKey(Identity next) {
        if (!(settings.credential() instanceof Credential.Key key)) {
            return CompletableFuture.failedFuture(new PeerLinkException(
                    ErrorCode.NOT_PERMITTED, "a token cannot rotate the key", "Connect with the current key.", false));
        }
        return start(Rpc.ROTATE_KEY, live -> Handshake.rotation(key.identity(), next, live), answers)
                .thenApply(done -> null);
    }

    /** Erases the peer. */
    public CompletableFuture<Void> eraseSelf(String confirm) {
        return call(
                        Rpc.ERASE_SELF,
                        EraseSelfRequest.newBuilder().setConfirm(confirm).build())
                .thenApply(done -> null);
    }

    private <Q, R> CompletableFuture<R> start(Rpc<Q, R> rpc, Function<LiveStream, Q> request, Executor completeOn) {
        Query<Q, R> query = new Query<>(
                rpc, request, nanoTime.getAsLong() + settings.requestTimeout().toNanos(), completeOn);
        if (open.size() >= OPEN_MAX) {
            query.fail(new PeerLinkException(
                    ErrorCode.WINDOW_FULL,
                    "too many concurrent queries (limit " + OPEN_MAX + ")",
                    "Wait for earlier queries to complete.",
                    true));
            return query.future;
        }
        open.add(query);
        // Read closed after adding the query, so that either close sees the query or this thread sees the close.
        PeerLinkException end = closed;
        if (end != null) {
            query.fail(end);
        } else {
            thread.execute(query::attempt);
        }
        return query.future;
    }

    /** Sends the waiting calls to the new leader. */
    void retryAll() {
        held.clear();
        List.copyOf(open).forEach(Query::attempt);
    }

    /** Fails the calls that have timed out. */
    void expire() {
        long now = nanoTime.getAsLong();
        for (Query<?, ?> query : List.copyOf(open)) {
            if (now - query.deadlineNanos >= 0) {
                query.end(query.lastError);
                query.cancel();
            }
        }
    }

    void close(PeerLinkException error) {
        closed = error;
        List.copyOf(open).forEach(query -> query.end(error));
    }

    private final class Query<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private final Function<LiveStream, Q> request;
        private final boolean changes;
        private final long deadlineNanos;
        private final Executor completeOn;
        private final CompletableFuture<R> future = new CompletableFuture<>();
        private PeerLinkException lastError = new PeerLinkException(
                ErrorCode.UNAVAILABLE, "no leader responded within the request timeout", "Try again later.", true);
        private @Nullable ClientCall<Q, R> current;
        private boolean sent;
        private boolean responseLost;

        Query(Rpc<Q, R> rpc, Function<LiveStream, Q> request, long deadlineNanos, Executor completeOn) {
            this.method = rpc.method();
            this.changes = rpc.changesState();
            this.request = request;
            this.deadlineNanos = deadlineNanos;
            this.completeOn = completeOn;
        }

        /** Sends the call to the current leader. Without a leader, the call waits for {@link #retryAll}. */
        private void attempt() {
            Optional<LiveStream> live = stream.get();
            if (current != null || live.isEmpty() || !open.contains(this)) {
                return;
            }
            if (inFlight == IN_FLIGHT_MAX) {
                held.add(this);
                return;
            }
            Q message = request.apply(live.get());
            if (RecentRequests.isTooNew(message, live.get().supportedFormat())) {
                end(RecentRequests.upgradePending());
                return;
            }
            inFlight++;

            sent = true;
            ClientCall<Q, R> call = live.get().newCall(method, false);
            current = call;
            ClientCalls.asyncUnaryCall(call, message, new Response());
        }

        private void onResponse(@Nullable R response, @Nullable Throwable failure) {
            current = null;
            inFlight--;
            settle(response, failure);
            while (inFlight < IN_FLIGHT_MAX && !held.isEmpty()) {
                held.remove().attempt();
            }
        }

        private void settle(@Nullable R response, @Nullable Throwable failure) {
            if (failure == null && response != null) {
                if (open.remove(this)) {
                    completeOn.execute(() -> future.complete(response));
                }
                return;
            }
            lastError = failure == null
                    ? new PeerLinkException(ErrorCode.INTERNAL, "the router returned an empty response", "", true)
                    : ErrorMapper.of(failure);
            if (isRetried(lastError.code(), settings.credential())) {
                responseLost |= lastError.code() == ErrorCode.UNAVAILABLE;
                thread.schedule(RETRY_NANOS, this::attempt);
            } else if (responseLost) {
                end(lastError);
            } else {
                fail(lastError);
            }
        }

        private void cancel() {
            if (current != null) {
                current.cancel("timed out", null);
            }
        }

        /** Fails the call permanently. */
        private void end(PeerLinkException error) {
            if (!sent || !changes || (error.code() == ErrorCode.UPGRADE_PENDING && !responseLost)) {
                fail(error);
            } else if (method.equals(AccountsGrpc.getEraseSelfMethod())) {
                failUnknown("erasure", "The peer is erased if it can no longer connect.", error);
            } else if (method.equals(AccountsGrpc.getRotateKeyMethod())) {
                failUnknown("key rotation", "Keep both keys and use the one that attaches.", error);
            } else if (AccountsGrpc.SERVICE_NAME.equals(method.getServiceName())) {
                failUnknown("token change", "List the tokens to check.", error);
            } else {
                failUnknown("change", "It may have taken effect. Check the current state before you repeat it.", error);
            }
        }

        private void failUnknown(String change, String hint, PeerLinkException cause) {
            fail(new PeerLinkException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "no response to the " + change + ": " + cause.getMessage(),
                    hint,
                    false,
                    cause));
        }

        private void fail(PeerLinkException error) {
            open.remove(this);
            completeOn.execute(() -> future.completeExceptionally(error));
        }

        private final class Response implements StreamObserver<R> {
            private @Nullable R response;

            @Override
            public void onNext(R value) {
                response = value;
            }

            @Override
            public void onError(Throwable failure) {
                thread.execute(() -> onResponse(null, failure));
            }

            @Override
            public void onCompleted() {
                thread.execute(() -> onResponse(response, null));
            }
        }
    }
}
