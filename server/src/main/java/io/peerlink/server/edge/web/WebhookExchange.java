package io.peerlink.server.edge.web;

import io.peerlink.server.edge.webhook.Destination;
import io.peerlink.server.edge.webhook.PostResult;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One post and its response. Everything but the constructor and {@link #result} runs on the client's event loop. */
final class WebhookExchange {
    /** The body is discarded. Reading a short one keeps the connection usable. */
    private static final int RESPONSE_BYTES_MAX = 16 << 10;

    private final Vertx vertx;
    private final HttpClient client;
    private final Destination destination;
    private final Map<String, String> headers;
    private final Buffer body;
    private final CompletableFuture<PostResult> result = new CompletableFuture<>();
    private @Nullable HttpClientRequest request;
    private @Nullable PostResult response;
    private long responseBytes;

    WebhookExchange(Vertx vertx, HttpClient client, Destination destination, Map<String, String> headers, Buffer body) {
        this.vertx = vertx;
        this.client = client;
        this.destination = destination;
        this.headers = headers;
        this.body = body;
    }

    CompletableFuture<PostResult> result() {
        return result;
    }

    void start(List<InetAddress> addresses, Duration timeout) {
        long timeoutMs = Math.max(1, timeout.toMillis());
        long timer = vertx.setTimer(timeoutMs, id -> abort("no response in time (webhooks.timeout)"));
        result.thenRun(() -> vertx.cancelTimer(timer));
        connect(addresses, Math.max(1, timeoutMs / addresses.size()));
    }

    private void connect(List<InetAddress> addresses, long connectTimeoutMs) {
        // Vert.x resolves the server by its name, so it must get the checked address as a literal.
        InetAddress address = addresses.get(0);
        String literal =
                address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setServer(SocketAddress.inetSocketAddress(destination.port(), literal))
                .setSsl(destination.tls())
                .setHost(destination.bareHost())
                .setPort(destination.port())
                .setURI(destination.target())
                .setFollowRedirects(false)
                .setConnectTimeout(connectTimeoutMs)
                .putHeader("Host", destination.authority())
                .putHeader("Content-Type", "application/json")
                .putHeader("User-Agent", "PeerLink");
        headers.forEach(options::putHeader);
        client.request(options).onSuccess(this::send).onFailure(failure -> {
            if (addresses.size() > 1 && !result.isDone()) {
                connect(addresses.subList(1, addresses.size()), connectTimeoutMs);
            } else {
                abort(failure instanceof SSLException ? "the TLS handshake failed" : "the connection failed");
            }
        });
    }

    private void send(HttpClientRequest opened) {
        request = opened;
        opened.exceptionHandler(failure -> abort("the connection was closed"));
        opened.connection().exceptionHandler(failure -> {});
        if (result.isDone()) {
            opened.connection().close();
            return;
        }
        opened.send(body).onSuccess(this::read).onFailure(failure -> abort("the connection was closed"));
    }

    private void read(HttpClientResponse received) {
        PostResult status = PostResult.response(received.statusCode(), retryAfter(received.getHeader("Retry-After")));
        response = status;
        received.exceptionHandler(failure -> result.complete(status))
                .handler(chunk -> {
                    responseBytes += chunk.length();
                    if (responseBytes > RESPONSE_BYTES_MAX) {
                        abort("");
                    }
                })
                .end()
                .onComplete(ended -> result.complete(status));
    }

    /** Parses seconds or a date. Returns zero for anything else. */
    private static Duration retryAfter(@Nullable String header) {
        if (header == null) {
            return Duration.ZERO;
        }
        if (header.matches("[0-9]{1,9}")) {
            return Duration.ofSeconds(Long.parseLong(header));
        }
        try {
            Duration left =
                    Duration.between(Instant.now(), DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from));
            return left.isNegative() ? Duration.ZERO : left;
        } catch (DateTimeException e) {
            return Duration.ZERO;
        }
    }

    /** Closes the connection. A status that has arrived counts, whatever happens to the response's body. */
    private void abort(String error) {
        if (result.complete(response == null ? PostResult.failure(error) : response) && request != null) {
            request.reset();
        }
    }
}
