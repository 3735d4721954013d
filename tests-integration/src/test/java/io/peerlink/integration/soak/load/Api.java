package io.peerlink.integration.soak.load;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Calls one router's HTTP API with one credential. Paths are relative to {@code /v1/}. Thread-safe. */
public class Api {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Gson GSON = new Gson();
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration BACKOFF = Duration.ofMillis(200);
    /** The status of a request that had no effect and can be repeated. */
    private static final int UNAVAILABLE = 503;

    private final LocalRouter router;
    private final String token;

    /** @param token empty for an operator, who needs no credential in development mode */
    public Api(LocalRouter router, String token) {
        this.router = router;
        this.token = token;
    }

    final LocalRouter router() {
        return router;
    }

    final String token() {
        return token;
    }

    final JsonObject get(String path) {
        return call("GET", path, "");
    }

    final JsonObject post(String path) {
        return call("POST", path, "");
    }

    public final JsonObject post(String path, Map<String, ?> body) {
        return call("POST", path, GSON.toJson(body));
    }

    final JsonObject put(String path) {
        return call("PUT", path, "");
    }

    final JsonObject put(String path, Map<String, ?> body) {
        return call("PUT", path, GSON.toJson(body));
    }

    final JsonObject delete(String path) {
        return call("DELETE", path, "");
    }

    /** Returns the response, and throws if the router refuses the request. */
    final JsonObject call(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + router.webAddress() + "/v1/" + path))
                .method(method, BodyPublishers.ofString(body))
                .timeout(LIMIT);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        long deadline = System.nanoTime() + LIMIT.toNanos();
        HttpResponse<String> response = exchange(request.build());
        while (response.statusCode() == UNAVAILABLE && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(BACKOFF.toNanos());
            response = exchange(request.build());
        }
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException(method + " " + path + " at " + router.id() + ": "
                    + response.body().strip());
        }
        return response.body().isEmpty()
                ? new JsonObject()
                : JsonParser.parseString(response.body()).getAsJsonObject();
    }

    private static HttpResponse<String> exchange(HttpRequest request) {
        try {
            return HTTP.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(request.method() + " " + request.uri(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
