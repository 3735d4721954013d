package io.peerlink.benchmarks.comparison;

import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.peerlink.net.LocalPorts;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Three NATS servers with JetStream. */
final class NatsCluster implements Contender {
    private static final int SERVERS = 3;
    private static final String HOST = "127.0.0.1";
    private static final String PROBE = "probe";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A request to a dead leader gets no response, so a short timeout keeps the client from lengthening the gap. */
    private static final Duration ATTEMPT = Duration.ofMillis(100);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

    private final Path directory;
    private final boolean synced;
    private final boolean trims;
    private final List<Integer> ports =
            Stream.generate(LocalPorts::reserve).limit(2 * SERVERS).toList();
    private final List<Process> processes = new ArrayList<>();
    private @Nullable Connection connection;
    private boolean hasStream;
    private long sent;

    /** @param synced whether a majority syncs each message before it is acknowledged; by default NATS syncs every two minutes */
    NatsCluster(Path directory, boolean synced, boolean trims) {
        this.trims = trims;
        this.directory = directory;
        this.synced = synced;
    }

    @Override
    public void start() throws IOException {
        for (int i = 0; i < SERVERS; i++) {
            Path config = Files.writeString(directory.resolve("n" + i + ".conf"), configuration(i));
            try {
                processes.add(new ProcessBuilder("nats-server", "--config", config.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("n" + i + ".log").toFile())
                        .start());
            } catch (IOException e) {
                throw new IOException("cannot start nats-server; put version 2.15 or newer on the PATH", e);
            }
        }
    }

    private String configuration(int server) {
        return """
                server_name: n%d
                listen: "%s:%d"
                jetstream { store_dir: "%s", sync_interval: "%s" }
                cluster { name: comparison, listen: "%s:%d", routes: [%s] }
                """.formatted(
                        server,
                        HOST,
                        ports.get(server),
                        directory.resolve("n" + server),
                        synced ? "always" : "2m",
                        HOST,
                        ports.get(SERVERS + server),
                        urls(SERVERS).stream().collect(Collectors.joining("\", \"", "\"", "\"")));
    }

    @Override
    public void send() throws InterruptedException {
        PublishOptions once =
                PublishOptions.builder().messageId(String.valueOf(++sent)).build();
        JetStreamOptions impatient =
                JetStreamOptions.builder().requestTimeout(ATTEMPT).build();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                if (!hasStream) {
                    connection()
                            .jetStreamManagement(impatient)
                            .addStream(NatsLoad.stream(PROBE).build());
                    hasStream = true;
                }
                connection().jetStream(impatient).publish(PROBE + ".0", new byte[1], once);
                return;
            } catch (IOException | JetStreamApiException e) {
                if (System.nanoTime() > deadline) {
                    throw new UnavailableException(e);
                }
                Thread.sleep(RETRY_PAUSE.toMillis());
            }
        }
    }

    private Connection connection() throws IOException, InterruptedException {
        if (connection == null) {
            connection = Nats.connect(Options.builder()
                    .servers(urls(0).toArray(String[]::new))
                    .reconnectWait(RETRY_PAUSE)
                    .reconnectJitter(Duration.ZERO)
                    .maxReconnects(-1)
                    .errorListener(new ErrorListener() {})
                    .build());
        }
        return connection;
    }

    @Override
    public Map<String, Load> modes(Load load) {
        return load.isPipelined()
                ? new TreeMap<>(Map.of("", load, "fast ingest", load.with("--fast-ingest")))
                : Map.of("", load);
    }

    @Override
    public ProcessBuilder generator(Load load, int warmUpSeconds, int seconds) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                NatsLoad.class.getName(),
                load.workload()));
        command.addAll(List.of("--servers", String.join(",", urls(0))));
        command.addAll(List.of("--duration", String.valueOf(seconds), "--warmup", String.valueOf(warmUpSeconds)));
        command.addAll(List.of("--max-age", String.valueOf(trims ? SHORT_HISTORY_SECONDS : 0)));
        command.addAll(load.options());
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    @Override
    public ProcessHandle leader() {
        try {
            return processes
                    .get(NatsLoad.leaderOf(PROBE, Objects.requireNonNull(connection)))
                    .toHandle();
        } catch (IOException | JetStreamApiException e) {
            throw new IllegalStateException("the stream has no leader", e);
        }
    }

    /** Returns three URLs. In {@code ports}, the client ports start at index 0, and the cluster ports at {@link #SERVERS}. */
    private List<String> urls(int firstPort) {
        return ports.subList(firstPort, firstPort + SERVERS).stream()
                .map(port -> "nats://" + HOST + ':' + port)
                .toList();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CheckpointFiles.delete(directory);
    }

    /** NATS acknowledged no attempt of a send within {@link #PATIENCE}. */
    static final class UnavailableException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        private UnavailableException(Exception lastError) {
            super("NATS acknowledged nothing within " + PATIENCE.toSeconds() + " s", lastError);
        }
    }
}
