package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.api.OpenRequests;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.statemachine.Rejection;
import io.peerlink.text.BodyCharset;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes one request: the browser checks, routing, reading the body, the handler, and the JSON or problem response. Runs on the
 * connection's event loop.
 */
final class RequestCycle {
    private static final Pattern GZIP = Pattern.compile("\\bgzip\\b(?!; ?q=0(\\.0*)?(,|$))");
    private static final Logger LOGGER = LoggerFactory.getLogger(RequestCycle.class);

    /** The name under which operators' connections share the memory budget. No peer's name has a "~". */
    private static final String OPERATORS = "~operators";

    private final RequestRouter.Services services;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final WebConnection connection;
    private final long startNanos = System.nanoTime();
    /** Completes when the response is written or has become a stream, or when the client has gone. */
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private String label = "other";
    private @Nullable Exchange exchange;
    private boolean responded;

    RequestCycle(RequestRouter.Services services, HttpServerRequest request) {
        this.services = services;
        this.request = request;
        this.response = request.response();
        this.connection = WebConnection.of(request);
        // Browsers must neither cache a response nor run anything in it.
        response.putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        // A client disconnect is not an error.
        request.exceptionHandler(failure -> {});
    }

    /** Serves the request with one of the routes that match its path. */
    void serve(RoutingContext routing, List<Route> candidates) {
        guarded(() -> {
            services.browsers().check(request);
            HttpMethod method = isHead() ? HttpMethod.GET : request.method();
            Optional<Route> match = candidates.stream()
                    .filter(route -> route.method().equals(method))
                    .findFirst();
            if (match.isPresent()) {
                begin(routing, match.get());
            } else {
                otherMethod(candidates);
            }
        });
    }

    private boolean isHead() {
        return request.method().equals(HttpMethod.HEAD);
    }

    /** Serves a file of the console or of the chat app, which needs no credential. */
    void serveConsole(Vertx vertx) {
        guarded(() -> {
            services.browsers().checkFile(request);
            label = request.path().startsWith("/chat") ? "GET /chat" : "GET /console";
            if (!request.method().equals(HttpMethod.GET) && !isHead()) {
                response.putHeader("Allow", "GET, HEAD");
                throw new Problem(405, ErrorCode.BAD_REQUEST, "this path does not support the method", "use GET, HEAD");
            }
            if (request.path().equals("/chat")) {
                // The page's own addresses are relative, so it needs the slash.
                response.putHeader("Location", "chat/");
                respond(308, Buffer.buffer());
                return;
            }
            ConsoleFiles files = services.console();
            if (request.path().equals("/")
                    && files.opensChat(Objects.requireNonNullElse(request.getHeader("Host"), ""))) {
                response.putHeader("Location", "chat/");
                respond(302, Buffer.buffer());
                return;
            }
            String resource = files.resource(request.path()).orElseThrow(RequestCycle::noSuchFile);
            files.cached(resource).ifPresentOrElse(this::respondWithFile, () -> {
                connection.process();
                vertx.executeBlocking(() -> files.load(resource), false)
                        .onSuccess(file -> guarded(() -> respondWithFile(file.orElseThrow(RequestCycle::noSuchFile))))
                        .onFailure(this::refuse);
            });
        });
    }

    private static Problem noSuchFile() {
        return new Problem(
                404,
                ErrorCode.BAD_REQUEST,
                "no such file",
                "the console is at /console, and the chat app at /chat/ unless web.chat is false");
    }

    private void respondWithFile(ConsoleFiles.Content file) {
        // A browser asks for the page's icon whenever the address changes.
        response.putHeader("Cache-Control", file.type().startsWith("image/") ? "max-age=86400" : "no-cache")
                .putHeader("Referrer-Policy", "no-referrer")
                .putHeader("Vary", "Origin, Accept-Encoding");
        boolean compressed = GZIP.matcher(String.join(",", request.headers().getAll("Accept-Encoding")))
                .find();
        response.putHeader("ETag", (compressed ? "W/" : "") + file.etag());
        file.policy().ifPresent(policy -> response.putHeader("Content-Security-Policy", policy));
        // The header is a list, and the tag of a compressed response is weak.
        if (request.headers().getAll("If-None-Match").stream().anyMatch(tags -> tags.contains(file.etag()))) {
            respond(304, Buffer.buffer());
            return;
        }
        response.putHeader("Content-Type", file.type());
        if (compressed) {
            response.putHeader("Content-Encoding", "gzip");
        }
        respond(200, Buffer.buffer((compressed ? file.gzipped() : file.bytes()).toByteArray()));
    }

    private void respondWithDownload(Reply.Download download) {
        if (!response.headWritten()) {
            response.putHeader("Content-Type", download.contentType())
                    .putHeader("Content-Disposition", "attachment")
                    .putHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        }
        respond(200, Buffer.buffer(download.bytes().toByteArray()));
    }

    private void otherMethod(List<Route> candidates) {
        String methods = candidates.stream()
                .map(route -> route.method().equals(HttpMethod.GET)
                        ? "GET, HEAD"
                        : route.method().name())
                .collect(Collectors.joining(", "));
        response.putHeader("Allow", methods);
        if (!request.method().equals(HttpMethod.OPTIONS)) {
            throw new Problem(405, ErrorCode.BAD_REQUEST, "this path does not support the method", "use " + methods);
        }
        BrowserPolicy.allowPreflight(request, methods);
        respond(204, "", "");
    }

    private void begin(RoutingContext routing, Route route) {
        label = route.operation();
        if (!response.closed()) {
            response.closeHandler(closed -> end());
            services.api().requests().holdUntil(ended);
        }
        String token = AuthorizationHeader.token(
                Exchange.header(request, "Authorization").orElse(""));
        if (route.access() == Route.Access.PEER
                || (route.access() == Route.Access.PEER_OR_OPERATOR
                        && !Exchange.mayAdministerWithoutToken(
                                services.context().config(), request))) {
            Exchange.requireToken(token);
        } else if (route.access() == Route.Access.OPERATOR
                && token.isEmpty()
                && !services.context().config().listsOperators()
                && !Exchange.mayAdministerWithoutToken(services.context().config(), request)) {
            // With operators, the gate refuses the call and audits it.
            throw new Problem(
                    401,
                    ErrorCode.OPERATOR_NEEDED,
                    "administration over HTTP needs an operator token, and this router lists no operator",
                    "run peerlink operator init NAME, list the key in access.operators-file, and send the result of"
                            + " peerlink operator token NAME as a bearer token");
        }
        UrlText.requireValidPath(request.path());
        Parameters query = new Parameters(UrlText.query(routing), route.query());
        InetSocketAddress client = connection.client();
        Consumer<ByteString> handle = body -> {
            JsonFields fields = JsonFields.parse(route.rawBody() ? ByteString.EMPTY : asUtf8(body), route.fields());
            run(
                    route,
                    new Exchange(
                            services, routing, connection, new Exchange.Input(client, token, query, body, fields)));
        };
        if (request.canUpgradeToWebSocket() && !hasBody()) {
            // Vert.x can upgrade only a request that has not been read to its end.
            handle.accept(ByteString.EMPTY);
        } else {
            readBody(route, handle);
        }
    }

    private ByteString asUtf8(ByteString json) {
        String contentType = Objects.requireNonNullElse(request.getHeader("Content-Type"), "");
        if (!json.isEmpty() && !BodyCharset.isSupported(contentType)) {
            throw Problem.of(ErrorMapper.error(Rejection.BAD_CONTENT_TYPE));
        }
        return JsonInput.toUtf8(json, contentType);
    }

    private boolean hasBody() {
        return request.headers().contains("Transfer-Encoding") || declaredLength() > 0;
    }

    /** Returns the Content-Length, or 0. The decoder has already refused a value that is not a number. */
    private long declaredLength() {
        return Long.parseLong(Objects.requireNonNullElse(request.getHeader("Content-Length"), "0"));
    }

    private void readBody(Route route, Consumer<ByteString> next) {
        int bytesMax = route.rawBody() ? services.context().config().limits().bodyBytes() : route.jsonBytesMax();
        if (declaredLength() > bytesMax) {
            throw tooLarge(route, bytesMax);
        }
        if (Exchange.header(request, "Content-Encoding")
                .filter(name -> !name.equalsIgnoreCase("identity"))
                .isPresent()) {
            throw new Problem(415, ErrorCode.BAD_REQUEST, "Content-Encoding is not supported", "send the plain body");
        }
        if (request.headers().contains("Expect", "100-continue", true)) {
            response.writeContinue();
        }
        connection.awaitBody();
        Buffer body = Buffer.buffer();
        request.handler(chunk -> guarded(() -> {
            if (body.length() + chunk.length() > bytesMax) {
                throw tooLarge(route, bytesMax);
            }
            body.appendBuffer(chunk);
        }));
        request.endHandler(end -> guarded(() -> next.accept(UnsafeByteOperations.unsafeWrap(body.getBytes()))));
        request.resume();
    }

    private static Problem tooLarge(Route route, int bytesMax) {
        return route.rawBody()
                ? new Problem(
                        413,
                        ErrorCode.BODY_TOO_LARGE,
                        "the message body is too large" + ErrorMapper.limit(bytesMax, "limits.body-bytes"),
                        "store the content elsewhere and send a reference")
                : new Problem(
                        413,
                        ErrorCode.BODY_TOO_LARGE,
                        "the JSON body is too large (limit " + bytesMax / 1024 + " KiB)",
                        "shorten its fields, or split it into several requests");
    }

    private void run(Route route, Exchange started) {
        exchange = started;
        connection.process();
        route.handler().apply(started).whenComplete((reply, failure) -> {
            if (failure != null) {
                refuse(failure);
            } else if (reply.equals(Reply.STREAMING) && isHead()) {
                response.putHeader("Content-Type", "text/event-stream; charset=utf-8");
                respond(reply.status(), Buffer.buffer());
            } else if (reply.isStream()) {
                ended.complete(null);
                services.observer().responded(label, reply.status(), System.nanoTime() - startNanos);
            } else {
                if (route.access() == Route.Access.OPERATOR
                        || (route.access() == Route.Access.PEER_OR_OPERATOR && started.isOperator())) {
                    connection.authenticated(OPERATORS);
                }
                reply.download()
                        .ifPresentOrElse(
                                this::respondWithDownload,
                                () -> respond(reply.status(), "application/json", reply.json()));
            }
        });
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            refuse(e);
        }
    }

    /** Responds with a problem document. */
    void refuse(Throwable failure) {
        if (response.closed() || response.headWritten()) {
            return;
        }
        Problem problem = Problem.of(failure);
        if (problem.status() == 500) {
            LOGGER.error("{} failed", label, failure);
        }
        if (problem.status() == 401) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        if (problem.error().getRetryable()) {
            response.putHeader(
                    "Retry-After", String.valueOf(Math.max(1, (problem.error().getRetryAfterMs() + 999) / 1_000)));
        }
        respond(problem.status(), "application/problem+json", problem.toJson().toString());
    }

    private void respond(int status, String contentType, String json) {
        if (!json.isEmpty() && !response.headWritten()) {
            response.putHeader("Content-Type", contentType);
        }
        respond(status, Buffer.buffer(json.isEmpty() ? "" : json + "\n"));
    }

    private void respond(int status, Buffer body) {
        if (responded || response.closed()) {
            return;
        }
        responded = true;
        OpenRequests requests = services.api().requests();
        if (requests.isFinishing() || (requests.isLeaving() && status >= 500)) {
            // A TCP load balancer chooses another router only for a new connection.
            response.putHeader("Connection", "close");
        }
        services.observer().responded(label, status, System.nanoTime() - startNanos);
        if (request.isEnded() || request.decoderResult().isFailure() || !hasBody()) {
            connection.awaitRequest();
        } else {
            connection.discardBody();
            request.handler(chunk -> connection.consumed()).endHandler(end -> connection.awaitRequest());
        }
        request.resume();

        if (isHead() && body.length() > 0) {
            response.putHeader("Content-Length", String.valueOf(body.length()));
        }
        Buffer sent = isHead() ? Buffer.buffer() : body;
        connection
                .holdDuring(response.setStatusCode(status).end(sent), sent.length())
                .onComplete(written -> end());
    }

    private void end() {
        ended.complete(null);
        if (exchange != null) {
            exchange.close();
        }
    }
}
