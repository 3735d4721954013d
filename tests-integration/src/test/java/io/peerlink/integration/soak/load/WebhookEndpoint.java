package io.peerlink.integration.soak.load;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicLong;

/** Receives the routers' posts on a loopback port. */
final class WebhookEndpoint implements AutoCloseable {
    /** The path that answers every post with an error. */
    static final String FAILING = "/failing";

    private final HttpServer server;
    private final AtomicLong posts = new AtomicLong();

    WebhookEndpoint() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                posts.incrementAndGet();
                exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals(FAILING) ? 503 : 204, -1);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    long posts() {
        return posts.get();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
