package io.peerlink.cli.bench.support;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.Polling;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;

/** Three routers in a temporary directory. They are gone at the end, also after Ctrl-C; not if this process is killed. */
public final class BenchCluster implements AutoCloseable {
    private static final int ROUTERS = 3;
    private static final String HOST = "127.0.0.1";
    private static final Duration CERTIFICATES_VALID = Duration.ofDays(1);

    private final Path directory;
    private final LocalCluster cluster;
    private final Thread cleanUp;
    private final boolean keep;
    private RouterTrust trust = RouterTrust.plainText();
    private boolean dropped;

    /**
     * Prepares the routers; starts none.
     *
     * @param extraConfig HOCON lines for each router, under {@code peerlink}
     * @param keep leave data and logs also if all is well
     * @param tls whether they speak TLS, with clients and with each other
     */
    public BenchCluster(String extraConfig, boolean keep, boolean tls) throws IOException {
        this.keep = keep;
        this.directory = Files.createTempDirectory("peerlink-bench-");
        String config = extraConfig;
        if (tls) {
            ClusterCertificates made = certificates(directory.resolve("tls"));
            config += '\n'
                    + ClusterCertificates.configuration(directory.resolve("tls").resolve(HOST));
            trust = RouterTrust.authority(made.authority());
        }
        this.cluster = LocalCluster.prepare(LocalCluster.home(), directory, ROUTERS, config)
                .trusting(trust);
        // Ctrl-C must leave neither routers behind nor gigabytes of data.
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
            ClusterCertificates made = ClusterCertificates.create(directory);
            made.issue(List.of(HOST), CERTIFICATES_VALID, false);
            return made;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create certificates: " + e.getMessage(), e);
        }
    }

    /** Starts all, and waits until each can play its part: two alone are quicker. */
    public void start(Duration patience) throws InterruptedException {
        cluster.start();
        cluster.awaitLeader(patience);
        Polling.until(
                "all three routers to be ready",
                patience,
                () -> cluster.routers().stream().allMatch(cluster::canElect));
    }

    /** How clients tell these routers. */
    public RouterTrust trust() {
        return trust;
    }

    public LocalCluster routers() {
        return cluster;
    }

    /** Where data and logs lie. */
    public Path directory() {
        return directory;
    }

    /** A peer of its own with this name, attached. Any thread. */
    public PeerLinkClient connect(String name, Duration patience) {
        return PeerLinkClient.builder()
                .servers(cluster.servers())
                .trust(trust)
                .identity(Identity.generate(name))
                .connectTimeout(patience)
                .requestTimeout(patience)
                .agent("peerlink-bench")
                .build()
                .connect();
    }

    /** All is well: nobody will want data and logs. Without this they stay. */
    public void drop() {
        dropped = true;
    }

    @Override
    public void close() {
        cluster.close();
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        if (keep || !dropped) {
            System.err.println("data and logs are in " + directory);
        } else {
            cluster.delete();
        }
    }
}
