package io.peerlink.integration.torture.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.integration.torture.history.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/** One peer's access to the HTTP API. It stays at one router, and moves to the next when a request fails. Thread-safe. */
final class HttpApi {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Shorter than the router's own retry period, so that two attempts with one idempotency key sometimes overlap. */
    private static final Duration ATTEMPT_LIMIT = Duration.ofSeconds(4);

    private static final Duration ONLY_ATTEMPT_LIMIT = Duration.ofSeconds(30);
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(60);
    private static final Duration BACKOFF = Duration.ofMillis(100);
    /** The statuses that mean "nothing happened, try again later". */
    private static final Set<Integer> TRY_LATER = Set.of(429, 503, 507);

    private static final int OUTCOME_UNKNOWN = 504;

    private final ClientSettings settings;
    private final IntConsumer onAccepted;
    private final AtomicInteger position;
    private volatile String token = "";

    /**
     * The result of a request after all retries.
     *
     * @param code the router's error code, or UNAVAILABLE if no router gave a final response
     * @param ambiguous whether an attempt without a known outcome may have taken effect, or may still do so
     */
    record Result(Optional<String> code, boolean ambiguous, JsonObject json) {
        boolean isAccepted() {
            return code.isEmpty();
        }

        boolean isRefusedAs(String... codes) {
            return code.filter(List.of(codes)::contains).isPresent();
        }

        Optional<ErrorCode> refusal() {
            return code.map(ErrorCode::valueOf);
        }

        /** Returns the response, or throws {@link PeerLinkException} if the request was not accepted. */
        JsonObject require() {
            if (code.isPresent()) {
                throw new PeerLinkException(refusal().orElseThrow(), "an HTTP request failed: " + json, "", false);
            }
            return json;
        }
    }

    HttpApi(ClientSettings settings, RouterRoles roles, Chronicle chronicle) {
        this(
                settings,
                chronicle.peer(),
                router -> chronicle.route(
                        Protocol.HTTP,
                        router,
                        roles.isFollower(settings.servers().get(router))));
    }

    /** @param onAccepted gets the index of each router that accepts a request */
    HttpApi(ClientSettings settings, int firstRouter, IntConsumer onAccepted) {
        this.settings = settings;
        this.onAccepted = onAccepted;
        this.position = new AtomicInteger(firstRouter);
    }

    /** Loads the peer's token, or registers the peer. Registration precedes all faults, because its response cannot be recovered. */
    void authenticate(String name) {
        Path file = settings.directory().resolve(name + ".token");
        try {
            if (!Files.exists(file)) {
                Result registered = postOnce("/v1/peers", "{\"name\":\"" + name + "\"}");
                Files.writeString(file, registered.require().get("token").getAsString());
            }
            token = Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String token() {
        return token;
    }

    void useToken(String secret) {
        token = secret;
    }

    /** Returns the index of the current router. Unless threads share this object, that router gave the last response. */
    int router() {
        return position.get() % settings.servers().size();
    }

    void moveTo(int router) {
        position.set(router);
    }

    void moveToNextRouter() {
        position.incrementAndGet();
    }

    Result get(String target) {
        return call(HttpRequest.newBuilder(), target, true);
    }

    Result put(String target, String json) {
        return call(HttpRequest.newBuilder().PUT(HttpRequest.BodyPublishers.ofString(json)), target, true);
    }

    Result delete(String target) {
        return call(HttpRequest.newBuilder().DELETE(), target, true);
    }

    /** Posts a request that is safe to repeat. */
    Result postIdempotent(String target, String json) {
        return call(post(json), target, true);
    }

    /** Posts a request that is repeated only while it certainly has had no effect. */
    Result postOnce(String target, String json) {
        return call(post(json), target, false);
    }

    /** Sends a message, and repeats it with the same key until a router gives a final response. */
    Result send(String to, String key, byte[] body) {
        return send(to, "", key, body);
    }

    /** @param query empty, or the parameters with their question mark */
    Result send(String to, String query, String key, byte[] body) {
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/x-torture")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        return call(request, "/v1/conversations/" + to + "/messages" + query, true);
    }

    private static HttpRequest.Builder post(String json) {
        return HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(json));
    }

    private Result call(HttpRequest.Builder request, String target, boolean idempotent) {
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        long deadline = System.nanoTime() + REQUEST_LIMIT.toNanos();
        Duration limit = idempotent ? ATTEMPT_LIMIT : ONLY_ATTEMPT_LIMIT;
        boolean ambiguous = false;
        while (System.nanoTime() < deadline && (idempotent || !ambiguous)) {
            int tried = position.get();
            int router = tried % settings.servers().size();
            request.uri(URI.create("http://" + settings.webServers().get(router) + target));
            CompletableFuture<HttpResponse<String>> attempt =
                    HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
            try {
                // A timeout of the request itself would not cover the response body.
                HttpResponse<String> response = attempt.get(limit.toMillis(), TimeUnit.MILLISECONDS);
                if (response.statusCode() == OUTCOME_UNKNOWN) {
                    ambiguous = true;
                } else if (!TRY_LATER.contains(response.statusCode())) {
                    return result(response, router, ambiguous);
                }
            } catch (ExecutionException e) {
                ambiguous |= !(e.getCause() instanceof ConnectException);
            } catch (TimeoutException e) {
                attempt.cancel(true);
                ambiguous = true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
            position.compareAndSet(tried, tried + 1);
            LockSupport.parkNanos(BACKOFF.toNanos());
        }
        return new Result(Optional.of(ErrorCode.UNAVAILABLE.name()), ambiguous, new JsonObject());
    }

    private Result result(HttpResponse<String> response, int router, boolean ambiguous) {
        JsonObject json = response.body().isEmpty()
                ? new JsonObject()
                : JsonParser.parseString(response.body()).getAsJsonObject();
        if (response.statusCode() / 100 != 2) {
            return new Result(Optional.of(json.get("code").getAsString()), ambiguous, json);
        }
        onAccepted.accept(router);
        return new Result(Optional.empty(), ambiguous, json);
    }

    static MessageId id(JsonObject message) {
        return MessageId.parse(message.get("id").getAsString());
    }

    static byte[] body(JsonObject message) {
        return message.has("text")
                ? message.get("text").getAsString().getBytes(StandardCharsets.UTF_8)
                : Base64.getDecoder().decode(message.get("body_base64").getAsString());
    }
}
