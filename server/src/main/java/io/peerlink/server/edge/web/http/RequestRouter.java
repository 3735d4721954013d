package io.peerlink.server.edge.web.http;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.CallRefusalReason;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.WebObserver;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Dispatches requests to routes, and answers all others with a problem document. One instance per event loop. */
public final class RequestRouter {
    private final Services services;
    private final Router router;
    private final ChangePaths changePaths;

    /**
     * The dependencies that all requests share.
     *
     * @param registration the mode in force, never {@code AUTO}
     */
    public record Services(
            AdapterContext context,
            ClientApi api,
            BrowserPolicy browsers,
            ConsoleFiles console,
            ServerConfig.Registration registration,
            WebObserver observer) {}

    public RequestRouter(Vertx vertx, Services services, List<Route> routes) {
        this.services = services;
        this.router = Router.router(vertx);
        this.changePaths = new ChangePaths(routes);
        routes.stream()
                .collect(Collectors.groupingBy(Route::path, LinkedHashMap::new, Collectors.toList()))
                .forEach((path, candidates) -> router.route(
                                path.replace('{', ':').replace("}", ""))
                        .handler(routing -> cycle(routing.request()).serve(routing, candidates)));
        Stream.of("/", "/console/*", "/chat/*")
                .forEach(path -> router.route(path)
                        .handler(routing -> cycle(routing.request()).serveConsole(vertx)));
        router.errorHandler(
                404,
                routing -> cycle(routing.request())
                        .refuse(new Problem(404, ErrorCode.BAD_REQUEST, "no such path", "see /v1/openapi.json")));
        router.errorHandler(
                400,
                routing -> cycle(routing.request())
                        .refuse(Problem.badRequest(
                                "the URL or the Host header is malformed",
                                "percent-encode the path, and send one Host header with a name and a port")));
        router.errorHandler(
                500,
                routing -> cycle(routing.request())
                        .refuse(Objects.requireNonNullElseGet(routing.failure(), IllegalStateException::new)));
    }

    private RequestCycle cycle(HttpServerRequest request) {
        return new RequestCycle(services, request);
    }

    /** Defers a request while earlier responses are unsent, so that pipelined responses cannot pile up. */
    public void handle(HttpServerRequest request) {
        WebConnection connection = WebConnection.of(request);
        if (connection.isWritable()) {
            dispatch(connection, request);
            return;
        }
        request.pause();
        connection.onWritabilityChanged(() -> {
            if (connection.isWritable()) {
                connection.onWritabilityChanged(() -> {});
                dispatch(connection, request);
            }
        });
    }

    private void dispatch(WebConnection connection, HttpServerRequest request) {
        Optional<ConnectionCloseReason> refusal = connection.identifyClient(request);
        if (refusal.isEmpty()) {
            changePaths
                    .refusal(request.method(), Objects.requireNonNullElse(request.path(), ""))
                    .ifPresentOrElse(problem -> cycle(request).refuse(problem), () -> router.handle(request));
            return;
        }
        // Respond instead of closing. A proxy would treat a dropped connection as a dead router and stop routing to it.
        request.response().putHeader("Connection", "close");
        cycle(request)
                .refuse(new Problem(
                        429,
                        ErrorCode.RATE_LIMITED,
                        "too many connections from your address (connections." + limitOf(refusal.get()) + ")",
                        "retry later, with a valid token and fewer connections"));
    }

    private static String limitOf(ConnectionCloseReason refusal) {
        return switch (refusal) {
            case TOO_MANY -> "per-address";
            case TOO_MANY_UNATTACHED -> "unattached-per-address";
            case TOO_FAST -> "new-per-second";
            case UNATTACHED_TOO_FAST -> "unattached-per-minute";
            default -> "unattached";
        };
    }

    /** Answers a request that the HTTP decoder refused. Vert.x then closes the connection. */
    public void handleInvalid(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        String limit =
                ErrorMapper.limit(services.context().config().connections().headerBytes(), "connections.header-bytes");
        Problem problem;
        switch (cause) {
            case TooLongHttpHeaderException _ -> {
                services.context().observer().callRefused(CallRefusalReason.HEADERS_TOO_LARGE);
                problem = new Problem(
                        431,
                        ErrorCode.BAD_REQUEST,
                        "the headers are too large" + limit,
                        "remove cookies or other large headers; or raise the limit");
            }
            case TooLongHttpLineException _ ->
                problem = new Problem(
                        414,
                        ErrorCode.BAD_REQUEST,
                        "the URL is too long" + limit,
                        "shorten the query, for example by listing fewer names");
            case null, default -> {
                problem = Problem.badRequest(
                        "the request is not valid HTTP/1.1",
                        "check the request line and the headers; gRPC clients must use the client port");
            }
        }
        request.response().putHeader("Connection", "close");
        cycle(request).refuse(problem);
    }
}
