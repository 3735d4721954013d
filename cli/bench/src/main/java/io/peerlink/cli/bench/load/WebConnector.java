package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.support.WebClients;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.ApiToken;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.net.PemTrustOptions;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Opens HTTP and WebSocket channels to one router's web port. All channels share one event loop thread. */
final class WebConnector implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final URI address;
    private final Vertx vertx;
    private final Context loop;
    private final HttpClientOptions httpOptions;
    private final WebSocketClient webSockets;

    /** Throws {@link CliException} for trust on first use, which only the SDK implements. */
    WebConnector(URI address, RouterTrust trust) {
        if (trust instanceof RouterTrust.FirstSight) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "HTTP and WebSocket senders do not support trust on first use",
                    "pass the cluster's CA certificate with --ca");
        }
        this.address = address;
        httpOptions = new HttpClientOptions().setDefaultHost(address.getHost()).setDefaultPort(address.getPort());
        WebSocketClientOptions webSocketOptions = new WebSocketClientOptions().setMaxConnections(Integer.MAX_VALUE);
        if (trust instanceof RouterTrust.Authorities authorities) {
            PemTrustOptions trusted = WebClients.trusting(authorities);
            httpOptions.setSsl(true).setTrustOptions(trusted);
            webSocketOptions.setSsl(true).setTrustOptions(trusted);
        }
        vertx = WebClients.startVertx();
        loop = vertx.getOrCreateContext();
        webSockets = vertx.createWebSocketClient(webSocketOptions);
    }

    SendChannel http(ApiToken token, String to) throws InterruptedException {
        PoolOptions oneConnection = new PoolOptions().setHttp1MaxSize(1);
        return await(new HttpChannel(loop, vertx.createHttpClient(httpOptions, oneConnection), token, to).open());
    }

    SendChannel webSocket(ApiToken token, String to) throws InterruptedException {
        return await(webSockets
                .connect(address.getPort(), address.getHost(), "/v1/ws")
                .compose(socket -> new WebSocketChannel(loop, socket, to).attach(token)));
    }

    private SendChannel await(Future<SendChannel> opening) throws InterruptedException {
        try {
            return opening.toCompletionStage().toCompletableFuture().get(CONNECT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            String reason = e.getCause() == null ? "timed out" : e.getCause().getMessage();
            throw new CliException(
                    ExitCode.UNAVAILABLE,
                    "UNAVAILABLE",
                    "cannot connect to the web port " + address.getAuthority() + ": " + reason,
                    "check --web-servers and the router's web.port");
        }
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
