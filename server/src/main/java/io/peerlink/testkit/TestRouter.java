package io.peerlink.testkit;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.server.PeerLinkServer;
import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A real router inside the test's JVM, with free loopback ports and a temporary data directory.
 *
 * <pre>{@code
 * try (TestRouter router = TestRouter.start()) {
 *     PeerLinkClient alice = router.client("alice");
 * }
 * }</pre>
 *
 * <p>It never halts the JVM. If it meets a fault that would end a router's process, it stops, and {@link #close} throws.
 * Thread-safe.
 */
public final class TestRouter implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 10_000_000;
    /** Another process can take a free port before the router binds it. */
    private static final int START_ATTEMPTS = 3;

    private final Path directory;
    private final ServerConfig config;
    private final Map<String, Identity> identities = new ConcurrentHashMap<>();
    private final List<PeerLinkClient> clients = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable IllegalStateException> fault = new AtomicReference<>();
    private @Nullable PeerLinkServer server;
    private boolean closed;

    private TestRouter(String... settings) throws IOException {
        directory = Files.createTempDirectory("peerlink-test");
        try {
            config = configure(settings);
            run();
        } catch (IOException | RuntimeException e) {
            stop();
            CheckpointFiles.delete(directory);
            throw e;
        }
    }

    /**
     * Starts a router, and returns once it serves every feature.
     *
     * @param settings lines of {@code conf/peerlink.conf} without the enclosing block, such as {@code limits.inbox-messages = 10}
     * @throws ConfigException if a setting is invalid
     */
    public static TestRouter start(String... settings) {
        for (int attempt = 1; ; attempt++) {
            try {
                return new TestRouter(settings);
            } catch (ConfigException e) {
                throw e;
            } catch (IOException | RuntimeException e) {
                if (attempt == START_ATTEMPTS || !isBindFailure(e)) {
                    throw new IllegalStateException("the test router did not start: " + e.getMessage(), e);
                }
            }
        }
    }

    /** Returns true for a failure to bind a port, which the transports report with different exception types. */
    private static boolean isBindFailure(@Nullable Throwable failure) {
        return failure != null
                && (String.valueOf(failure.getMessage()).contains("bind")
                        || failure instanceof BindException
                        || isBindFailure(failure.getCause()));
    }

    /** Returns the gRPC address, as host:port. */
    public String address() {
        return config.self().client().toString();
    }

    /** Returns the root of the web port, such as {@code http://127.0.0.1:40123}. */
    public URI webAddress() {
        return URI.create("http://" + HOST + ":" + config.web().port());
    }

    /** Connects a new client, which {@link #close} closes. The name is registered on first use. */
    public PeerLinkClient client(String name) {
        PeerLinkClient client = builder(name).build();
        clients.add(client);
        return client.connect();
    }

    /** Returns a builder with this router's address and the name's key. The caller closes the client. */
    public ClientBuilder builder(String name) {
        return PeerLinkClient.builder()
                .servers(address())
                .identity(identities.computeIfAbsent(name.toLowerCase(Locale.ROOT), Identity::generate));
    }

    /** Stops the router and starts it again with the same data and ports. Clients reconnect by themselves. */
    public synchronized void restart() {
        if (closed) {
            throw new IllegalStateException("the test router is closed");
        }
        stop();
        try {
            run();
        } catch (IOException e) {
            throw new UncheckedIOException("the test router did not restart", e);
        }
    }

    /**
     * Closes the clients, stops the router and deletes its data. Idempotent.
     *
     * @throws IllegalStateException if the router had stopped because of a fault
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        clients.forEach(PeerLinkClient::close);
        stop();
        CheckpointFiles.delete(directory);
        throwFault();
    }

    Path dataDirectory() {
        return config.dataDir();
    }

    private ServerConfig configure(String... settings) throws IOException {
        InetAddress host = InetAddress.getAllByName(HOST)[0];
        try (ServerSocket client = new ServerSocket(0, 1, host);
                ServerSocket raft = new ServerSocket(0, 1, host);
                ServerSocket web = new ServerSocket(0, 1, host)) {
            Path file = Files.writeString(
                    directory.resolve("router.conf"),
                    String.join(
                            "\n",
                            "peerlink {",
                            "routers = [{ id = n1, client = \"" + HOST + ":" + client.getLocalPort() + "\", raft = \""
                                    + HOST + ":" + raft.getLocalPort() + "\" }]",
                            "web.port = " + web.getLocalPort(),
                            "development = true",
                            String.join("\n", settings),
                            "}"));
            return ConfigLoader.load(
                    Optional.of(file),
                    Map.of("PEERLINK_DATA_DIR", directory.resolve("data").toString()));
        }
    }

    private synchronized void run() throws IOException {
        PeerLinkServer started = PeerLinkServer.startEmbedded(config, this::onFault);
        server = started;
        long deadline = System.nanoTime() + START_MAX.toNanos();
        while (!started.servesNewestFormat()) {
            throwFault();
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the test router was not ready within " + START_MAX.toSeconds() + " s");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Stops the router on a new thread, because this runs on a router thread that the shutdown may wait for. */
    private void onFault(FatalFault kind, String reason, Throwable cause) {
        if (fault.compareAndSet(
                null, new IllegalStateException("the test router stopped (" + kind + "): " + reason, cause))) {
            new Thread(this::stop, "peerlink-test-router-stop").start();
        }
    }

    private void throwFault() {
        IllegalStateException known = fault.get();
        if (known != null) {
            throw known;
        }
    }

    private synchronized void stop() {
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
