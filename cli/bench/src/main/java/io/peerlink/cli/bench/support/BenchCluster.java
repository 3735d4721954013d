package io.peerlink.cli.bench.support;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Three voters and any listeners in a temporary directory. The directory is deleted on close and on Ctrl-C, but not after SIGKILL. */
public final class BenchCluster implements AutoCloseable {
    private static final int VOTERS = 3;
    private static final String HOST = "127.0.0.1";
    private static final Duration CERTIFICATES_VALID = Duration.ofDays(1);

    private final Path directory;
    private final LocalCluster cluster;
    private final Thread cleanUp;
    private final boolean keep;
    private final List<DelayedLink> links = new ArrayList<>();
    private RouterTrust trust = RouterTrust.plainText();
    private boolean successful;

    /**
     * Configures the routers without starting them.
     *
     * @param extraConfig HOCON lines for each router, under {@code peerlink}
     * @param keep true to keep data and logs after a successful run
     * @param tls true to use TLS for clients and between routers
     */
    public BenchCluster(String extraConfig, boolean keep, boolean tls) throws IOException {
        this(LocalCluster.home(), Map.of(), 0, extraConfig, keep, tls);
    }

    /** Configures routers from the distribution in {@code home}, with further environment variables. */
    public BenchCluster(
            Path home, Map<String, String> environment, int listeners, String extraConfig, boolean keep, boolean tls)
            throws IOException {
        this.keep = keep;
        this.directory = Files.createTempDirectory("peerlink-bench-");
        String config = extraConfig;
        if (tls) {
            ClusterCertificates created = certificates(directory.resolve("tls"));
            config += '\n'
                    + ClusterCertificates.configuration(directory.resolve("tls").resolve(HOST));
            trust = RouterTrust.authority(created.authority());
        }
        RouterPlacement place = new RouterPlacement(HOST, List.of(), environment);
        this.cluster = LocalCluster.prepare(home, directory, place.times(VOTERS, listeners), config)
                .trusting(trust);
        // Ctrl-C must not leave router processes or gigabytes of data behind.
        this.cleanUp = new Thread(
                () -> {
                    cluster.close();
                    if (!keep) {
                        cluster.delete();
                    }
                },
                "bench-clean-up");
        Runtime.getRuntime().addShutdownHook(cleanUp);
    }

    private static ClusterCertificates certificates(Path directory) throws IOException {
        try {
            ClusterCertificates created = ClusterCertificates.create(directory);
            created.issue(List.of(HOST), CERTIFICATES_VALID, false);
            return created;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create certificates: " + e.getMessage(), e);
        }
    }

    /** Adds HOCON lines under {@code peerlink} for each router, from its next start. They override earlier settings. */
    public void configure(String config) throws IOException {
        for (LocalRouter router : cluster.routers()) {
            Files.writeString(router.config(), "peerlink {\n" + config + "\n}\n", StandardOpenOption.APPEND);
        }
    }

    /** Delays the traffic between the routers by these round-trip times. Call it once, before {@link #start}. */
    public void separate(BiFunction<LocalRouter, LocalRouter, Duration> roundTrips) throws IOException {
        for (LocalRouter from : cluster.routers()) {
            String config = Files.readString(from.config());
            for (LocalRouter to : cluster.routers()) {
                Duration roundTrip = from.equals(to) ? Duration.ZERO : roundTrips.apply(from, to);
                if (!roundTrip.isZero()) {
                    DelayedLink link = new DelayedLink(
                            URI.create("tcp://" + to.raftAddress()).getPort(), roundTrip);
                    links.add(link);
                    config = config.replace('"' + to.raftAddress() + '"', '"' + HOST + ':' + link.port() + '"');
                }
            }
            Files.writeString(from.config(), config);
        }
    }

    /** Starts the routers and waits until all have joined. A run with only two would be misleadingly fast. */
    public void start(Duration timeout) throws InterruptedException {
        cluster.start();
        cluster.awaitLeader(timeout);
        Polling.until(
                "all routers to be ready",
                timeout,
                () -> cluster.routers().stream().allMatch(cluster::canElect));
        // Until then, the routers refuse the newest requests.
        Polling.until(
                "the newest log format",
                timeout,
                () -> cluster.routers().stream().allMatch(cluster::hasNewestFormat));
    }

    public RouterTrust trust() {
        return trust;
    }

    public LocalCluster routers() {
        return cluster;
    }

    /** Returns the directory with the data and logs. */
    public Path directory() {
        return directory;
    }

    /** Registers and attaches a new peer. Thread-safe. */
    public PeerLinkClient connect(String name, Duration timeout) {
        return PeerLinkClient.builder()
                .servers(cluster.servers())
                .trust(trust)
                .identity(Identity.generate(name))
                .connectTimeout(timeout)
                .requestTimeout(timeout)
                .agent("peerlink-bench")
                .build()
                .connect();
    }

    /** Marks the run as successful, so that {@link #close} deletes the data and logs. */
    public void markSuccessful() {
        successful = true;
    }

    @Override
    public void close() {
        cluster.close();
        links.forEach(DelayedLink::close);
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        if (keep || !successful) {
            System.err.println("data and logs are in " + directory);
        } else {
            cluster.delete();
        }
    }
}
