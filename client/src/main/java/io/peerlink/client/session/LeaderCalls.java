package io.peerlink.client.session;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Idempotent unary calls that are repeated until they have a definite result: long polls and the calls of workers.
 *
 * <p>Unlike {@link Queries}, they have no request timeout and no shared slots, so callers must bound their number. When the
 * session attaches again, each open call is abandoned and repeated at the new leader. Callable from any thread. Attempts run,
 * and futures complete, on the session thread.
 */
public final class LeaderCalls {
    /** Exceeds the longest wait that the SDK requests. */
    private static final long ATTEMPT_SECONDS_MAX = 45;

    private static final long RETRY_MILLIS_MIN = 25;
    private static final long RETRY_MILLIS_MAX = 1_000;

    private final Credential credential;
    private final LongSupplier requestClock;
    private final SessionThread thread;
    private final Supplier<Optional<LiveStream>> stream;
    private final Set<Call<?, ?>> open = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Set<Consumer<PeerLinkException>> closeListeners = ConcurrentHashMap.newKeySet();
    private volatile @Nullable PeerLinkException closed;

    LeaderCalls(
            Credential credential,
            SessionThread thread,
            Supplier<Optional<LiveStream>> stream,
            LongSupplier requestClock) {
        this.credential = credential;
        this.requestClock = requestClock;
        this.thread = thread;
        this.stream = stream;
    }

    /**
     * Starts a call. The future fails with a {@link PeerLinkException}; cancelling it cancels the call.
     *
     * @param request called just before each attempt
     */
    public <Q, R> CompletableFuture<R> call(Rpc<Q, R> rpc, Supplier<Q> request) {
        return call(rpc, request, () -> {});
    }

    /** Like {@link #call(Rpc, Supplier)}. {@code arriving} runs a few times per second while a response is partly received. */
    public <Q, R> CompletableFuture<R> call(Rpc<Q, R> rpc, Supplier<Q> request, Runnable arriving) {
        return start(new Call<>(rpc.method(), request, arriving, false));
    }

    /** Like {@link #call(Rpc, Supplier)}, for a small call that must not wait behind a large message on a slow link. */
    public <Q, R> CompletableFuture<R> urgentCall(Rpc<Q, R> rpc, Supplier<Q> request) {
        return start(new Call<>(rpc.method(), request, () -> {}, true));
    }

    private <R> CompletableFuture<R> start(Call<?, R> call) {
        open.add(call);
        call.future.whenComplete((response, failure) -> {
            open.remove(call);
            if (failure != null) {
                thread.execute(call::abandon);
            }
        });
        // Read closed after adding the call, so that either close sees the call or this thread sees the close.
        PeerLinkException end = closed;
        if (end != null) {
            call.future.completeExceptionally(end);
        } else {
            thread.execute(call::attempt);
        }
        return call.future;
    }

    /** Calls {@code listener} on the session thread if the session ends later. Returns the action that removes it. */
    public Runnable onClose(Consumer<PeerLinkException> listener) {
        closeListeners.add(listener);
        return () -> closeListeners.remove(listener);
    }

    void tick() {
        if (!open.isEmpty()) {
            stream.get().ifPresent(live -> List.copyOf(open).forEach(call -> call.tick(live)));
        }
    }

    void repeatAll() {
        for (Call<?, ?> call : List.copyOf(open)) {
            call.abandon();
            call.attempt();
        }
    }

    void close(PeerLinkException error) {
        closed = error;
        closeListeners.forEach(listener -> listener.accept(error));
        for (Call<?, ?> call : List.copyOf(open)) {
            call.abandon();
            call.future.completeExceptionally(error);
        }
    }

    private final class Call<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private final Supplier<Q> request;
        private final Runnable arriving;
        private final boolean urgent;
        private final CompletableFuture<R> future = new CompletableFuture<>() {
            @Override
            public boolean cancel(boolean interrupt) {
                // Abandon first, so that the router sees the cancellation before any call that a dependent stage
                // starts.
                thread.execute(Call.this::abandon);
                return super.cancel(interrupt);
            }
        };

        private @Nullable ClientCall<Q, R> current;
        /** Changes with each attempt that ends, so that the response to an abandoned attempt is ignored. */
        private int generation;

        private int failures;
        private long attemptNanos;
        private boolean onBypass;
        private volatile int respondingAttempt = -1;

        Call(MethodDescriptor<Q, R> method, Supplier<Q> request, Runnable arriving, boolean urgent) {
            this.arriving = arriving;
            this.urgent = urgent;
            this.method = method;
            this.request = request;
        }

        void attempt() {
            Optional<LiveStream> live = stream.get();
            if (current != null || live.isEmpty() || future.isDone()) {
                return;
            }
            // The second connection may be what failed, so the attempts alternate.
            onBypass = urgent && live.get().needsBypass() && failures % 2 == 0;
            attemptNanos = requestClock.getAsLong();
            ClientCall<Q, R> call = live.get().newCall(method, onBypass);
            current = call;
            ClientCalls.asyncUnaryCall(notingHeaders(call, generation), request.get(), new Response(generation));
        }

        private ClientCall<Q, R> notingHeaders(ClientCall<Q, R> call, int attempt) {
            return new SimpleForwardingClientCall<>(call) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    super.start(
                            new SimpleForwardingClientCallListener<>(listener) {
                                @Override
                                public void onHeaders(Metadata received) {
                                    respondingAttempt = attempt;
                                    super.onHeaders(received);
                                }
                            },
                            headers);
                }
            };
        }

        void tick(LiveStream live) {
            if (current == null) {
                return;
            }
            boolean overdue = requestClock.getAsLong() - attemptNanos > TimeUnit.SECONDS.toNanos(ATTEMPT_SECONDS_MAX);
            if (overdue || (urgent && !onBypass && live.isSlow() && failures % 2 == 0)) {
                failures += overdue ? 1 : 0;
                abandon();
                attempt();
            } else if (respondingAttempt == generation) {
                arriving.run();
            }
        }

        void abandon() {
            ClientCall<Q, R> call = current;
            current = null;
            generation++;
            if (call != null) {
                call.cancel("abandoned", null);
            }
        }

        private void ended(int attempt, @Nullable R response, @Nullable Throwable failure) {
            if (attempt != generation) {
                return;
            }
            current = null;
            generation++;
            if (failure == null && response != null) {
                future.complete(response);
                return;
            }
            PeerLinkException error = failure == null
                    ? new PeerLinkException(ErrorCode.INTERNAL, "the router returned an empty response", "", true)
                    : ErrorMapper.of(failure);
            if (Queries.isRetried(error.code(), credential)
                    || (error.retryable() && error.code() != ErrorCode.INTERNAL)) {
                long millis = Math.min(RETRY_MILLIS_MAX, RETRY_MILLIS_MIN << Math.min(failures++, 10));
                long asked = error.retryAfter().map(Duration::toMillis).orElse(0L);
                thread.schedule(TimeUnit.MILLISECONDS.toNanos(Math.max(millis, asked)), this::attempt);
            } else {
                future.completeExceptionally(error);
            }
        }

        private final class Response implements StreamObserver<R> {
            private final int attempt;
            private @Nullable R response;

            Response(int attempt) {
                this.attempt = attempt;
            }

            @Override
            public void onNext(R value) {
                response = value;
            }

            @Override
            public void onError(Throwable failure) {
                thread.execute(() -> ended(attempt, null, failure));
            }

            @Override
            public void onCompleted() {
                thread.execute(() -> ended(attempt, response, null));
            }
        }
    }
}
