package io.peerlink.server.edge.web;

import io.netty.channel.Channel;
import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.server.edge.web.routes.webhook.WebhookJson;
import io.peerlink.server.edge.webhook.Destination;
import io.peerlink.server.edge.webhook.PostResult;
import io.peerlink.server.edge.webhook.WebhookTransport;
import io.peerlink.statemachine.WebhookView;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.impl.ConnectionBase;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends pushes and the posts of webhooks over HTTP/1.1, and trusts the JVM's certificate authorities. It has its own event loop, which starts with the first post. */
public final class WebhookClient implements WebhookTransport, AutoCloseable {
    /** The dispatcher's budget limits the posts. A smaller pool would make the webhooks of one host wait for each other. */
    private static final int CONNECTIONS_PER_HOST = 2_048;
    /** Below the 5 s after which common servers close an idle connection. */
    private static final int KEEP_ALIVE_SECONDS = 3;

    private static final int HEADER_BYTES_MAX = 32 << 10;

    /** The JDK omits SNI for a name without a dot. Forcing it for all hosts would also send addresses and invalid names. */
    private static final Pattern SINGLE_LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private @Nullable Loop loop;
    private boolean closed;

    private record Loop(Vertx vertx, Context context, HttpClient client, HttpClient forcingSni) {}

    @Override
    public String itemJson(String peer, InboxItem item) {
        return WebhookJson.item(peer, item);
    }

    @Override
    public String unconfirmedJson(String peer, WebhookView.Unconfirmed messages) {
        return WebhookJson.unconfirmed(peer, messages);
    }

    @Override
    public CompletableFuture<PostResult> post(
            Destination destination,
            List<InetAddress> addresses,
            Map<String, String> headers,
            byte[] body,
            Duration timeout) {
        Loop running = loop();
        if (running == null) {
            return CompletableFuture.completedFuture(PostResult.failure("the router is shutting down"));
        }
        HttpClient client =
                SINGLE_LABEL.matcher(destination.host()).matches() ? running.forcingSni() : running.client();
        WebhookExchange exchange =
                new WebhookExchange(running.vertx(), client, destination, headers, Buffer.buffer(body));
        running.context().runOnContext(_ -> exchange.start(addresses, timeout));
        return exchange.result();
    }

    private synchronized @Nullable Loop loop() {
        if (loop == null && !closed) {
            Vertx vertx = Vertx.vertx(WebServer.vertxOptions().setEventLoopPoolSize(1));
            loop = new Loop(vertx, vertx.getOrCreateContext(), client(vertx, false), client(vertx, true));
        }
        return loop;
    }

    private static HttpClient client(Vertx vertx, boolean forceSni) {
        return vertx.httpClientBuilder()
                .with(new HttpClientOptions()
                        .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                        .setMaxHeaderSize(HEADER_BYTES_MAX)
                        .setForceSni(forceSni)
                        .setVerifyHost(true))
                .with(new PoolOptions().setHttp1MaxSize(CONNECTIONS_PER_HOST))
                .withConnectHandler(WebhookClient::prepare)
                .build();
    }

    private static void prepare(HttpConnection connection) {
        Channel channel = ((ConnectionBase) connection).channel();
        channel.pipeline().addAfter("codec", "interim", new InterimResponseFilter());
        // A server may respond with 413 and close before it has the body, so a failed write must not end the reading.
        channel.config().setAutoClose(false);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (loop != null) {
            loop.vertx().close();
            loop = null;
        }
    }
}
