package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.OpenRequests;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.ProxySigns;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request as its handler sees it: the parsed input, and calls to the core with the client's credentials.
 * Everything runs on the connection's event loop, including the completion of the calls.
 */
public final class Exchange {
    /** How long a call is repeated while the cluster has no leader. It covers an election and a few retries. */
    private static final Duration RETRY_WINDOW = Duration.ofSeconds(10);

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final RequestRouter.Services services;
    private final RoutingContext routing;
    private final WebConnection connection;
    private final InetSocketAddress client;
    private final Parameters query;
    private final ByteString body;
    private final JsonFields fields;
    private String bearerToken;
    private CompletableFuture<Void> lastCall = CompletableFuture.completedFuture(null);
    private Runnable onClosed = () -> {};
    private boolean closed;
    private volatile String peer = "";

    /** The validated parts of a request. */
    record Input(InetSocketAddress client, String bearerToken, Parameters query, ByteString body, JsonFields fields) {}

    Exchange(RequestRouter.Services services, RoutingContext routing, WebConnection connection, Input input) {
        this.services = services;
        this.routing = routing;
        this.connection = connection;
        this.client = input.client();
        this.bearerToken = input.bearerToken();
        this.query = input.query();
        this.body = input.body();
        this.fields = input.fields();
    }

    public RequestRouter.Services services() {
        return services;
    }

    public OpenRequests requests() {
        return services.api().requests();
    }

    public HttpServerRequest request() {
        return routing.request();
    }

    /** Opens an event stream, unless the request is a HEAD. */
    public CompletableFuture<Reply> stream(Supplier<CompletableFuture<Reply>> open) {
        return request().method().equals(HttpMethod.HEAD)
                ? CompletableFuture.completedFuture(Reply.STREAMING)
                : open.get();
    }

    public WebConnection connection() {
        return connection;
    }

    public String path(String name) {
        return Objects.requireNonNull(routing.pathParam(name));
    }

    public Parameters query() {
        return query;
    }

    public JsonFields fields() {
        return fields;
    }

    public ByteString body() {
        return body;
    }

    /** Returns the value of a header that may appear only once. */
    public Optional<String> header(String name) {
        return header(request(), name);
    }

    static Optional<String> header(HttpServerRequest request, String name) {
        List<String> values = request.headers().getAll(name);
        if (values.size() > 1) {
            throw Problem.badRequest(
                    "the header " + name + " is given twice", "send it once; a proxy may have added the second");
        }
        return values.stream().findFirst();
    }

    /** Returns true if the request may go to the operator gate without a token. */
    public static boolean mayAdministerWithoutToken(ServerConfig config, HttpServerRequest request) {
        return config.development() && !ProxySigns.inHeaders(request.headers().names());
    }

    /** A proxy on the same host connects from loopback and need not add a header, so only development mode takes a client for local. */
    public boolean isProxied() {
        return !mayAdministerWithoutToken(services().context().config(), request());
    }

    /** Returns the client's address, as reported by any trusted proxies. */
    public InetSocketAddress client() {
        return client;
    }

    public ByteString channelBinding() {
        return connection.channelBinding();
    }

    /** Returns the caller's name, once a call has authenticated it. */
    public String peer() {
        return peer;
    }

    /** Throws 401 if the request has no bearer token. */
    public void requireToken() {
        requireToken(bearerToken);
    }

    static void requireToken(String token) {
        if (token.isEmpty()) {
            throw new Problem(
                    401,
                    ErrorCode.BAD_TOKEN,
                    "the request has no token",
                    "send the header Authorization: Bearer TOKEN, or the token as the password of Basic authentication");
        }
    }

    /** Returns the caller's credential; empty if there is none. */
    public String token() {
        return bearerToken;
    }

    /** Returns true if the request has an operator's token, or none as in development mode. The core verifies it. */
    public boolean isOperator() {
        return bearerToken.isEmpty() || bearerToken.startsWith("plo_");
    }

    /** Uses a credential that did not come in the {@code Authorization} header. */
    public void useToken(String token) {
        bearerToken = token;
    }

    /** Calls the core. During an election, it retries a call that is known not to have been executed. */
    public <Q extends Message, R extends Message> CompletableFuture<R> call(Operation<Q, R> operation, Q request) {
        return new Call<>(operation, () -> request, false).start();
    }

    /** Like {@link #call}, and also repeats the call if its outcome is unknown. Each attempt gets a fresh request. */
    public <Q extends Message, R extends Message> CompletableFuture<R> callIdempotent(
            Operation<Q, R> operation, Supplier<Q> request) {
        return new Call<>(operation, request, true).start();
    }

    /** Makes one attempt, which fails with {@link TimeoutException} after the timeout. Such calls may run in parallel. */
    public <Q extends Message, R extends Message> CompletableFuture<R> callOnce(
            Operation<Q, R> operation, Q request, Duration timeout) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        return services.api()
                .call(operation, request, callContext(ended))
                .copy()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync((response, failure) -> ended.complete(null), connection);
    }

    private CallContext callContext(CompletableFuture<Void> ended) {
        return new CallContext(
                "", bearerToken, ByteString.EMPTY, client, isProxied(), channelBinding(), this::authenticated, ended);
    }

    public boolean isClosed() {
        return closed;
    }

    /** Sets the task that runs once the response is sent or the client has gone. */
    public void onClosed(Runnable task) {
        onClosed = task;
    }

    /** Releases what the calls hold. Idempotent. */
    public void close() {
        if (!closed) {
            closed = true;
            lastCall.complete(null);
            onClosed.run();
        }
    }

    private void authenticated(String name) {
        peer = name;
        connection.authenticated(name);
    }

    private final class Call<Q extends Message, R extends Message> {
        private final Operation<Q, R> operation;
        private final Supplier<Q> request;
        private final boolean idempotent;
        private final CompletableFuture<R> result = new CompletableFuture<>();
        private @Nullable Long giveUpAtNanos;
        /** An earlier attempt may have been executed, so no later failure may claim that nothing happened. */
        private @Nullable Throwable unknownOutcome;

        private Call(Operation<Q, R> operation, Supplier<Q> request, boolean idempotent) {
            this.operation = operation;
            this.request = request;
            this.idempotent = idempotent;
        }

        private CompletableFuture<R> start() {
            attempt();
            return result;
        }

        private void attempt() {
            if (closed) {
                result.cancel(false);
                return;
            }
            // Handlers make one call at a time, so the previous response has been sent or dropped.
            lastCall.complete(null);
            lastCall = new CompletableFuture<>();
            services.api()
                    .call(operation, request.get(), callContext(lastCall))
                    .whenComplete((response, failure) -> connection.execute(() -> {
                        if (failure == null) {
                            result.complete(response);
                        } else {
                            failed(failure);
                        }
                    }));
        }

        private void failed(Throwable failure) {
            ErrorCode code = ErrorMapper.error(failure).getCode();
            if (code == ErrorCode.OUTCOME_UNKNOWN) {
                unknownOutcome = failure;
            }
            if (giveUpAtNanos == null) {
                giveUpAtNanos = System.nanoTime() + RETRY_WINDOW.toNanos();
            }
            // A new cluster raises its format within moments of its first election.
            boolean transientFailure = code == ErrorCode.NOT_LEADER
                    || code == ErrorCode.SHUTTING_DOWN
                    || code == ErrorCode.UPGRADE_PENDING
                    || (code == ErrorCode.OUTCOME_UNKNOWN && idempotent);
            if (transientFailure && !requests().isLeaving() && System.nanoTime() - giveUpAtNanos < 0) {
                connection.delay(RETRY_DELAY).thenRun(this::attempt);
            } else {
                result.completeExceptionally(Objects.requireNonNullElse(unknownOutcome, failure));
            }
        }
    }
}
