package io.peerlink.cli.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A router in a child process, started by {@code bin/peerlink-server}. It exits when this process ends, even by SIGKILL. Not thread-safe.
 */
public final class LocalRouter {
    /** Generous, because a router on a busy machine can take more than 15 s to refuse a start. */
    private static final long END_SECONDS = 60;

    private final String id;
    private final Addresses addresses;
    private final Path data;
    private final Path config;
    private final Path log;
    private final Path startScript;
    private final RouterPlacement place;
    /** Volatile, so that another thread may call {@link #pid} and {@link #isRunning}. */
    private volatile @Nullable Process process;

    private @Nullable Supplier<List<String>> webUrls;
    RouterLauncher launcher = RouterLauncher.CHILD_PROCESS;

    /** The router's addresses as host:port: for gRPC clients, routers, monitoring and the HTTP API. */
    record Addresses(String client, String raft, String http, String web) {}

    LocalRouter(String id, Addresses addresses, Path directory, Path startScript, RouterPlacement place) {
        this.id = id;
        this.addresses = addresses;
        this.data = directory.resolve(id).toAbsolutePath();
        this.config = directory.resolve(id + ".conf");
        this.log = directory.resolve(id + ".log");
        this.startScript = startScript;
        this.place = place;
    }

    public String id() {
        return id;
    }

    Addresses addresses() {
        return addresses;
    }

    public RouterPlacement place() {
        return place;
    }

    public boolean isListener() {
        return place.listener();
    }

    /** Returns the client address, as host:port. */
    public String clientAddress() {
        return addresses.client();
    }

    /** Returns the Raft address, as host:port. */
    public String raftAddress() {
        return addresses.raft();
    }

    /** Returns the monitoring address, as host:port. */
    public String httpAddress() {
        return addresses.http();
    }

    /** Enables the HTTP API, in development mode, from the next start. */
    void enableWeb(Supplier<List<String>> urls) {
        webUrls = urls;
    }

    /** The address of the HTTP API, as host:port; see {@link LocalCluster#withWeb}. */
    public String webAddress() {
        return addresses.web();
    }

    /** Returns the data directory. */
    public Path data() {
        return data;
    }

    /** Returns the configuration file. */
    public Path config() {
        return config;
    }

    /** Returns the file to which every start appends its output. */
    public Path log() {
        return log;
    }

    /** Starts the router, unless it is running. */
    public void start() {
        start(List.of());
    }

    /** Starts the router with {@code --join}, unless it is running. Its data directory must be empty. */
    public void join() {
        start(List.of("--join"));
    }

    private void start(List<String> more) {
        if (isRunning()) {
            return;
        }
        List<String> command = new ArrayList<>(place.prefix());
        command.addAll(List.of(startScript.toString(), "-c", config.toString()));
        command.addAll(more);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(place.environment());
        if (webUrls != null) {
            builder.environment().putIfAbsent("PEERLINK_DEVELOPMENT", "true");
            builder.environment()
                    .put(
                            "PEERLINK_WEB_URLS",
                            webUrls.get().stream().collect(Collectors.joining("\", \"", "[\"", "\"]")));
            builder.environment()
                    .put(
                            "PEERLINK_WEB_PORT",
                            webAddress().substring(webAddress().lastIndexOf(':') + 1));
        }
        builder.environment()
                .put(
                        "PEERLINK_STARTED_BY",
                        String.valueOf(ProcessHandle.current().pid()));
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        try {
            process = launcher.start(this, builder);
        } catch (IOException e) {
            throw new IllegalStateException("cannot start " + startScript, e);
        }
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Waits for the process to exit, and returns its exit status. Kills the process after a timeout. */
    public int exitStatus() {
        Process ending = process;
        if (ending == null) {
            throw new IllegalStateException(id + " was never started");
        }
        awaitEnd();
        return ending.exitValue();
    }

    /** Returns the pid of the router's JVM. The start script uses exec, so the pid does not change. */
    public long pid() {
        if (process == null) {
            throw new IllegalStateException(id + " was never started");
        }
        return process.pid();
    }

    /** Sends SIGKILL, and waits for the process to exit. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly();
            awaitEnd();
        }
    }

    /** Sends SIGTERM, and SIGKILL after a timeout. */
    public void stop() {
        if (process != null) {
            process.destroy();
            awaitEnd();
        }
    }

    private void awaitEnd() {
        Process ending = process;
        if (ending == null) {
            return;
        }
        try {
            if (!ending.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                ending.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            ending.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
