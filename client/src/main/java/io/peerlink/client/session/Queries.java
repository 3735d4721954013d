package io.peerlink.client.session;

import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Identity;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.GetHistoryResponse;
import io.peerlink.protocol.v1.GetPeerKeysRequest;
import io.peerlink.protocol.v1.GetPeerKeysResponse;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListBlockedResponse;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListGroupsResponse;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListInvitationsResponse;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListMembersResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.ListTokensRequest;
import io.peerlink.protocol.v1.ListTokensResponse;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RotateKeyResponse;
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
 * <p>A call that changes credentials fails with OUTCOME_UNKNOWN if it was sent but has no response by then. The same applies if the session
 * ends first, because the change itself may have ended it.
 *
 * <p>Any thread may start a call; attempts run on the session thread. At most {@value #OPEN_MAX} calls are open.
 */
public final class Queries {
    private static final int OPEN_MAX = 1_000;
    /** The maximum number of calls in flight. It is low because other sessions may share the connection. */
    private static final int IN_FLIGHT_MAX = 16;

    private static final long RETRY_NANOS = 50_000_000;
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

    /** {@code Queries.GetStatus}. */
    public CompletableFuture<GetStatusResponse> getStatus(GetStatusRequest request) {
        return ask(QueriesGrpc.getGetStatusMethod(), request);
    }

    /** {@code Queries.ListPending}. */
    public CompletableFuture<ListPendingResponse> listPending(ListPendingRequest request) {
        return ask(QueriesGrpc.getListPendingMethod(), request);
    }

    /** {@code Queries.GetHistory}. */
    public CompletableFuture<GetHistoryResponse> getHistory(GetHistoryRequest request) {
        return ask(QueriesGrpc.getGetHistoryMethod(), request);
    }

    /** {@code Queries.ListGroups}. */
    public CompletableFuture<ListGroupsResponse> listGroups(ListGroupsRequest request) {
        return ask(QueriesGrpc.getListGroupsMethod(), request);
    }

    /** {@code Queries.ListMembers}. */
    public CompletableFuture<ListMembersResponse> listMembers(ListMembersRequest request) {
        return ask(QueriesGrpc.getListMembersMethod(), request);
    }

    /** {@code Queries.ListInvitations}. */
    public CompletableFuture<ListInvitationsResponse> listInvitations(ListInvitationsRequest request) {
        return ask(QueriesGrpc.getListInvitationsMethod(), request);
    }

    /** {@code Queries.ListBlocked}. */
    public CompletableFuture<ListBlockedResponse> listBlocked(ListBlockedRequest request) {
        return ask(QueriesGrpc.getListBlockedMethod(), request);
    }

    /**
     * {@code Queries.GetPeerKeys}. Completes on the session thread, which must not wait: a send may need the answer while the
     * program's own thread, the one of the lanes, waits for that send.
     */
    public CompletableFuture<GetPeerKeysResponse> getPeerKeys(GetPeerKeysRequest request) {
        return ask(QueriesGrpc.getGetPeerKeysMethod(), live -> request, Runnable::run);
    }

    /** {@code Accounts.RotateKey}: a compare-and-set, so it too may be asked again. */
    public CompletableFuture<Void> rotateKey(Identity next) {
        if (!(settings.credential() instanceof Credential.Key key)) {
            return CompletableFuture.failedFuture(new PeerLinkException(
                    ErrorCode.NOT_PERMITTED, "a token cannot rotate the key", "Connect with the current key.", false));
        }
        return this.<RotateKeyRequest, RotateKeyResponse>ask(
                        AccountsGrpc.getRotateKeyMethod(),
                        live -> Handshake.rotation(key.identity(), next, live),
                        answers)
                .thenApply(done -> null);
    }

    /** {@code Accounts.CreateToken}. A repeat creates another token, whose secret replaces the lost one. */
    public CompletableFuture<CreateTokenResponse> createToken(CreateTokenRequest request) {
        return ask(AccountsGrpc.getCreateTokenMethod(), request);
    }

    /** {@code Accounts.ListTokens}. */
    public CompletableFuture<ListTokensResponse> listTokens() {
        return ask(AccountsGrpc.getListTokensMethod(), ListTokensRequest.getDefaultInstance());
    }

    /** {@code Accounts.RevokeToken}. */
    public CompletableFuture<Void> revokeToken(String id) {
        return ask(
                        AccountsGrpc.getRevokeTokenMethod(),
                        RevokeTokenRequest.newBuilder().setId(id).build())
                .thenApply(done -> null);
    }

    /** Calls a method that is safe to repeat and does not wait. */
    public <Q, R> CompletableFuture<R> call(Rpc<Q, R> rpc, Q request) {
        return ask(rpc.method(), request);
    }

    private <Q, R> CompletableFuture<R> ask(MethodDescriptor<Q, R> method, Q request) {
        return ask(method, live -> request, answers);
    }

    private <Q, R> CompletableFuture<R> ask(
            MethodDescriptor<Q, R> method, Function<LiveStream, Q> request, Executor completeOn) {
        Query<Q, R> query = new Query<>(
                method,
                request,
                nanoTime.getAsLong() + settings.requestTimeout().toNanos(),
                completeOn);
        if (open.size() >= OPEN_MAX) {
            query.fail(new PeerLinkException(
                    ErrorCode.WINDOW_FULL, "too many concurrent queries (limit " + OPEN_MAX + ")", "", true));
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
        private final long deadlineNanos;
        private final Executor completeOn;
        private final CompletableFuture<R> future = new CompletableFuture<>();
        private PeerLinkException lastError = new PeerLinkException(
                ErrorCode.UNAVAILABLE, "no leader responded within the request timeout", "Try again later.", true);
        private @Nullable ClientCall<Q, R> current;
        private boolean sent;

        Query(MethodDescriptor<Q, R> method, Function<LiveStream, Q> request, long deadlineNanos, Executor completeOn) {
            this.method = method;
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
            inFlight++;

            sent = true;
            ClientCall<Q, R> call = live.get().newCall(method, false);
            current = call;
            ClientCalls.asyncUnaryCall(call, request.apply(live.get()), new Response());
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
                thread.schedule(RETRY_NANOS, this::attempt);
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
            boolean changes = AccountsGrpc.SERVICE_NAME.equals(method.getServiceName())
                    && !method.equals(AccountsGrpc.getListTokensMethod());
            if (!sent || !changes || error.code() == ErrorCode.UPGRADE_PENDING) {
                fail(error);
                return;
            }
            boolean rotates = method.equals(AccountsGrpc.getRotateKeyMethod());
            fail(new PeerLinkException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "no response to the " + (rotates ? "key rotation: " : "token change: ") + error.getMessage(),
                    rotates ? "Keep both keys and use the one that attaches." : "List the tokens to check.",
                    false,
                    error));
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
