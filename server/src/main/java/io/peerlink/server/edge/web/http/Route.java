package io.peerlink.server.edge.web.http;

import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One operation of the HTTP API.
 *
 * @param path the OpenAPI path template, such as {@code /v1/groups/{group}}
 * @param query the query parameters that it accepts
 * @param fields the fields that its JSON body may have
 * @param rawBody whether the body is a message instead of JSON
 * @param jsonBytesMax the limit on a JSON body
 */
public record Route(
        HttpMethod method,
        String path,
        Access access,
        List<String> query,
        List<String> fields,
        boolean rawBody,
        int jsonBytesMax,
        Function<Exchange, CompletableFuture<Reply>> handler) {
    private static final int JSON_BYTES_DEFAULT = 16 * 1024;

    /** The credential that a route requires. The core verifies the credential; the adapter only refuses a missing one early. */
    public enum Access {
        /** No credential is required, or the handler checks it. */
        PUBLIC,
        PEER,
        OPERATOR,
        /** The handler chooses its call by {@link Exchange#isOperator}. */
        PEER_OR_OPERATOR
    }

    /** Creates a route for peers, without parameters. {@code operation} is the method and the path, as in {@code GET /v1/me}. */
    public static Route of(String operation, Function<Exchange, CompletableFuture<Reply>> handler) {
        int space = operation.indexOf(' ');
        HttpMethod method = HttpMethod.valueOf(operation.substring(0, space));
        return new Route(
                method,
                operation.substring(space + 1),
                Access.PEER,
                List.of(),
                List.of(),
                false,
                JSON_BYTES_DEFAULT,
                handler);
    }

    public Route withAccess(Access required) {
        return new Route(method, path, required, query, fields, rawBody, jsonBytesMax, handler);
    }

    public Route withQuery(String... names) {
        return new Route(method, path, access, List.of(names), fields, rawBody, jsonBytesMax, handler);
    }

    public Route withFields(String... names) {
        return new Route(method, path, access, query, List.of(names), rawBody, jsonBytesMax, handler);
    }

    public Route withRawBody() {
        return new Route(method, path, access, query, fields, true, jsonBytesMax, handler);
    }

    public Route withJsonBytesMax(int bytes) {
        return new Route(method, path, access, query, fields, rawBody, bytes, handler);
    }

    /** Returns a route whose handler runs only after this check has succeeded. */
    public Route after(Function<Exchange, CompletableFuture<?>> check) {
        return new Route(
                method,
                path,
                access,
                query,
                fields,
                rawBody,
                jsonBytesMax,
                exchange -> check.apply(exchange).thenCompose(passed -> handler.apply(exchange)));
    }

    public String operation() {
        return method.name() + " " + path;
    }
}
