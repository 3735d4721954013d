package io.peerlink.server.monitoring;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.peerlink.server.monitoring.Page.Content;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /healthz} and {@code /readyz} over plain HTTP.
 *
 * <p>There is no authentication: the endpoints are read-only and reveal no peer names. It uses the JDK's HTTP server,
 * which needs very little memory.
 *
 * <p>Limits: {@value #CONNECTIONS_MAX} connections and as many daemon threads (none while idle), {@value #WAITING_MAX}
 * queued requests (further ones are dropped), {@value #REQUEST_SECONDS_MAX} s to receive a request, and {@value
 * #RESPONSE_SECONDS_MAX} s for the client to read the response.
 */
public final class MonitoringServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MonitoringServer.class);
    private static final int WAITING_MAX = 32;
    private static final int CONNECTIONS_MAX = 64;

    /** Java's default is 50. The kernel lowers this value to {@code net.core.somaxconn}. */
    private static final int BACKLOG = 4_096;
    /** Short, because an incomplete request occupies a thread and a connection. */
    private static final int REQUEST_SECONDS_MAX = 3;

    private static final int RESPONSE_SECONDS_MAX = 10;
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final Gson GSON = new Gson();

    static {
        // The JDK's server reads its limits only from these properties, once, on first use.
        System.setProperty("sun.net.httpserver.maxReqTime", String.valueOf(REQUEST_SECONDS_MAX));
        System.setProperty("sun.net.httpserver.maxRspTime", String.valueOf(RESPONSE_SECONDS_MAX));
        System.setProperty("sun.net.httpserver.nodelay", "true");
        System.setProperty("jdk.httpserver.maxConnections", String.valueOf(CONNECTIONS_MAX));
    }

    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    /** The pages served before {@link #serve} is called and during shutdown. */
    private final Map<String, Page> starting;

    private volatile Map<String, Page> pages;

    /** The response of {@code /healthz}. */
    private record Alive(String router, boolean alive) {}

    /** An error response. */
    private record Refusal(String code, String message, String hint) {}

    /**
     * Binds the port. Only {@code /healthz} succeeds until {@link #serve} is called. It must succeed during log replay, or a liveness probe
     * would restart the router and the replay would start over.
     *
     * @param routerId the id to report
     * @throws IOException if the port cannot be bound
     */
    public MonitoringServer(String routerId, InetSocketAddress address) throws IOException {
        Page unavailable = () -> refusal(
                HttpURLConnection.HTTP_UNAVAILABLE,
                new Refusal(
                        "STARTING", "the router is starting (replaying its log) or shutting down", "try again later"));
        this.starting = Map.of(
                "/healthz",
                () -> Content.json(HttpURLConnection.HTTP_OK, GSON.toJson(new Alive(routerId, true))),
                "/metrics",
                unavailable,
                "/readyz",
                unavailable);
        this.pages = starting;
        try {
            this.server = HttpServer.create(address, BACKLOG);
        } catch (IOException e) {
            throw new IOException("http: cannot listen on " + address + ": " + e.getMessage(), e);
        }
        this.threads = new ThreadPoolExecutor(
                CONNECTIONS_MAX,
                CONNECTIONS_MAX,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(WAITING_MAX),
                MonitoringServer::daemon);
        threads.allowCoreThreadTimeOut(true);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
        LOGGER.info("serving /metrics, /healthz and /readyz on {}", server.getAddress());
    }

    /**
     * Starts serving all pages.
     *
     * @param metrics supplies the metrics in the Prometheus text format
     * @return a handle that withdraws the pages again. A rolling restart polls readiness, and must not mistake the stopping process for the
     *     restarted one.
     */
    public AutoCloseable serve(Readiness readiness, Supplier<String> metrics) {
        Map<String, Page> all = new HashMap<>(starting);
        all.put("/metrics", () -> new Content(HttpURLConnection.HTTP_OK, PROMETHEUS_TEXT, metrics.get()));
        all.put("/readyz", () -> readiness(readiness.check()));
        pages = Map.copyOf(all);
        return () -> pages = starting;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "http");
        thread.setDaemon(true);
        return thread;
    }

    private static Content readiness(Readiness.Report report) {
        return Content.json(
                report.ready() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE, GSON.toJson(report));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Content content;
            try {
                content = content(exchange);
            } catch (RuntimeException e) {
                LOGGER.warn("failed to serve {}", exchange.getRequestURI().getPath(), e);
                content = refusal(
                        HttpURLConnection.HTTP_INTERNAL_ERROR,
                        new Refusal("INTERNAL", "internal error in the router", "see the router's log"));
            }
            send(exchange, content);
        }
    }

    private Content content(HttpExchange exchange) {
        Page page = pages.get(exchange.getRequestURI().getPath());
        if (page == null) {
            return refusal(
                    HttpURLConnection.HTTP_NOT_FOUND,
                    new Refusal("NOT_FOUND", "no such path", "try /metrics, /healthz or /readyz"));
        }
        String method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            return refusal(
                    HttpURLConnection.HTTP_BAD_METHOD,
                    new Refusal("BAD_METHOD", "this endpoint is read-only", "use GET"));
        }
        return page.show();
    }

    private static Content refusal(int status, Refusal refusal) {
        return Content.json(status, GSON.toJson(refusal));
    }

    private static void send(HttpExchange exchange, Content content) throws IOException {
        byte[] body = content.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", content.type());
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", String.valueOf(body.length));
            exchange.sendResponseHeaders(content.status(), -1);
        } else {
            exchange.sendResponseHeaders(content.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
