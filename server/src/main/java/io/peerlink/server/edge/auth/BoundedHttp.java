package io.peerlink.server.edge.auth;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Calls an issuer's server without blocking the caller. Each call is bounded in time and bytes, and follows no redirect. Thread-safe. */
final class BoundedHttp {
    static final int BYTES_MAX = 256 * 1024;

    private final Duration timeout;
    private final HttpClient client;

    BoundedHttp(Duration timeout) {
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(timeout)
                .build();
    }

    CompletableFuture<String> keySet(URI url) {
        HttpRequest request = HttpRequest.newBuilder(url)
                .header("Accept", "application/jwk-set+json, application/json")
                .build();
        return send(request, Set.of(200)).thenApply(HttpResponse::body);
    }

    /** Fails unless the response has one of these statuses. */
    CompletableFuture<HttpResponse<String>> send(HttpRequest request, Set<Integer> statuses) {
        CompletableFuture<HttpResponse<String>> exchange = client.sendAsync(
                request, BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), BYTES_MAX));
        // The client's own request timeout does not cover the body. Cancelling the exchange closes its connection.
        return exchange.thenApply(response -> requireStatus(response, statuses))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> exchange.cancel(true));
    }

    private static HttpResponse<String> requireStatus(HttpResponse<String> response, Set<Integer> expected) {
        int status = response.statusCode();
        if (!expected.contains(status)) {
            throw new CompletionException(new IOException(
                    "HTTP status " + status + (status / 100 == 3 ? ", and the router follows no redirect" : "")));
        }
        return response;
    }
}
