package io.peerlink.testkit.internal;

import io.peerlink.net.LocalPorts;
import io.peerlink.server.PeerLinkServer;
import io.peerlink.server.config.ConfigException;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A router in this JVM, with free loopback ports and a temporary directory. {@link RouterLoader} starts it by name. Thread-safe. */
public final class EmbeddedRouter implements RouterHandle {
    private static final String HOST = "127.0.0.1";
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 10_000_000;
    /** An unrelated program can bind a reserved port by its number before the router does. */
    private static final int START_ATTEMPTS = 3;

    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();
    private final ServerConfig config;

    private final AtomicReference<@Nullable IllegalStateException> fault = new AtomicReference<>();
    private @Nullable PeerLinkServer server;
    private boolean closed;

    private EmbeddedRouter(String... settings) throws IOException {
        directory = Files.createTempDirectory("peerlink-test");
        try {
            config = configure(settings);
            run();
        } catch (IOException | RuntimeException e) {
            discard();
            throw e;
        }
    }

    public static EmbeddedRouter start(String... settings) {
        for (int attempt = 1; ; attempt++) {
            try {
                return new EmbeddedRouter(settings);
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

    @Override
    public String address() {
        return config.self().client().toString();
    }

    @Override
    public URI webAddress() {
        return URI.create("http://" + HOST + ":" + config.web().port());
    }

    @Override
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

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;

        discard();
        throwFault();
    }

    @Override
    public Path dataDirectory() {
        return config.dataDir();
    }

    private ServerConfig configure(String... settings) throws IOException {
        Path file = Files.writeString(
                directory.resolve("router.conf"),
                String.join(
                        "\n",
                        "peerlink {",
                        "routers = [{ id = n1, client = \"" + HOST + ":" + reservePort() + "\", raft = \"" + HOST + ":"
                                + reservePort() + "\" }]",
                        "web.port = " + reservePort(),
                        "development = true",
                        String.join("\n", settings),
                        "}"));
        return ConfigLoader.load(
                Optional.of(file),
                Map.of("PEERLINK_DATA_DIR", directory.resolve("data").toString()));
    }

    private int reservePort() {
        int port = LocalPorts.reserve();
        ports.add(port);
        return port;
    }

    private void discard() {
        stop();
        ports.forEach(LocalPorts::release);
        CheckpointFiles.delete(directory);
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
