package io.peerlink.integration.support.web;

import com.google.gson.JsonParser;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A loopback server that records posts, and verifies them with the reference library of Standard Webhooks. {@link #close} checks them against
 * the OpenAPI description.
 */
public final class WebhookEndpoint implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Responder> responders = new ConcurrentHashMap<>();
    private final Map<String, List<Post>> posts = new ConcurrentHashMap<>();
    private final String host;
    private final int port;
    private HttpServer server;

    /** Returns the status for a post, and may block. */
    public interface Responder {
        int status(Post post) throws InterruptedException;
    }

    public record Post(Map<String, List<String>> headers, String body) {
        public String header(String name) {
            return Objects.requireNonNull(headers.get(name)).get(0);
        }

        /** The values of those fields that the body has, separated by spaces. */
        public String values(String... fields) {
            return WebResponse.values(JsonParser.parseString(body).getAsJsonObject(), fields);
        }

        public boolean isSignedWith(String secret) {
            try {
                new com.standardwebhooks.Webhook(secret).verify(body, headers);
                return true;
            } catch (WebhookVerificationException | EmptyWebhookSecretException e) {
                return false;
            }
        }
    }

    public WebhookEndpoint() {
        this("127.0.0.1");
    }

    /** @param host an address of this machine, for routers that have their own loopback interface */
    public WebhookEndpoint(String host) {
        this.host = host;
        port = LocalPorts.reserve();
        server = listen();
    }

    private HttpServer listen() {
        try {
            HttpServer started = HttpServer.create(new InetSocketAddress(host, port), 0);
            started.createContext("/", this::handle);
            started.setExecutor(threads);
            started.start();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().substring(1);
        Map<String, List<String>> headers = new TreeMap<>();
        exchange.getRequestHeaders().forEach((header, values) -> headers.put(header.toLowerCase(Locale.ROOT), values));
        try (exchange) {
            Post post = new Post(headers, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            posts(name).add(post);
            exchange.sendResponseHeaders(
                    responders.getOrDefault(name, any -> 204).status(post), -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public String origin() {
        return "http://" + host + ":" + port;
    }

    /** Returns the URL of a named endpoint, which responds like this from now on. */
    public String url(String name, Responder responder) {
        responders.put(name, responder);
        return origin() + "/" + name;
    }

    /** Returns the live list of a named endpoint's posts, in order of arrival. */
    public List<Post> posts(String name) {
        return posts.computeIfAbsent(name, any -> new CopyOnWriteArrayList<>());
    }

    /** Closes the port and all connections. */
    public void stop() {
        server.stop(0);
    }

    public void restart() {
        server = listen();
    }

    @Override
    public void close() {
        stop();
        threads.shutdownNow();
        posts.values().stream().flatMap(List::stream).forEach(post -> OpenApi.checkSchema("WebhookPost", post.body()));
    }
}
