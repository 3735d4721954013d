package io.peerlink.server.edge.auth;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Downloads a key set from one URL without blocking the caller. It is bounded in time and bytes, and follows no redirect. */
final class JwksDownload implements Supplier<CompletableFuture<String>> {
    static final int BYTES_MAX = 256 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(TIMEOUT)
            .build();
    private final HttpRequest request;

    JwksDownload(URI url) {
        this.request = HttpRequest.newBuilder(url)
                .header("Accept", "application/jwk-set+json, application/json")
                .build();
    }

    @Override
    public CompletableFuture<String> get() {
        CompletableFuture<HttpResponse<String>> exchange =
                client.sendAsync(request, response -> new BoundedBody(response.statusCode()));
        // The client's own request timeout does not cover the body. Cancelling the exchange closes its connection.
        return exchange.thenApply(HttpResponse::body)
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((body, failure) -> exchange.cancel(true));
    }

    private static final class BoundedBody implements HttpResponse.BodySubscriber<String> {
        private final CompletableFuture<String> body = new CompletableFuture<>();
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final int status;
        private Runnable cancel = () -> {};

        private BoundedBody(int status) {
            this.status = status;
        }

        @Override
        public CompletionStage<String> getBody() {
            return body;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            cancel = subscription::cancel;
            if (status == 200) {
                subscription.request(Long.MAX_VALUE);
            } else {
                abort("HTTP status " + status);
            }
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            for (ByteBuffer buffer : buffers) {
                if (buffer.remaining() > BYTES_MAX - bytes.size()) {
                    abort("the response is larger than " + BYTES_MAX + " bytes");
                    return;
                }
                byte[] part = new byte[buffer.remaining()];
                buffer.get(part);
                bytes.writeBytes(part);
            }
        }

        private void abort(String reason) {
            body.completeExceptionally(new IOException(reason));
            cancel.run();
        }

        @Override
        public void onError(Throwable failure) {
            body.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            body.complete(bytes.toString(StandardCharsets.UTF_8));
        }
    }
}
