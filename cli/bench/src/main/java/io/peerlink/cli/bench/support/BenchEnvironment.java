package io.peerlink.cli.bench.support;

import java.util.Locale;
import java.util.Optional;

/**
 * The environment of a benchmark run, which is reported with its results.
 *
 * @param version the PeerLink version
 * @param processors the CPU count of this machine, which runs the load and any temporary cluster
 * @param os the name, release and architecture
 * @param java the version of the JVM that generates the load
 * @param tls true if the load uses TLS
 * @param sync the fsync latency of the routers' disk; empty for an existing cluster
 */
public record BenchEnvironment(
        String version, int processors, String os, String java, boolean tls, Optional<SyncLatency> sync) {
    public static BenchEnvironment here(String version, boolean tls, Optional<SyncLatency> sync) {
        return new BenchEnvironment(
                version,
                Runtime.getRuntime().availableProcessors(),
                String.join(
                        " ",
                        System.getProperty("os.name"),
                        System.getProperty("os.version"),
                        System.getProperty("os.arch")),
                System.getProperty("java.vm.version"),
                tls,
                sync);
    }

    /** Returns a one-line summary. */
    public String line() {
        return version + " on " + processors + " processors, " + os + ", Java " + java + ", " + (tls ? "by TLS, " : "")
                + sync.map(BenchEnvironment::disk)
                        .orElse("routers elsewhere; acknowledged means: synced on a majority of them");
    }

    private static String disk(SyncLatency sync) {
        return sync.inMemory()
                ? "NO DISK: the routers' data is in memory, so nothing is synced. Choose another directory:"
                        + " PEERLINK_JAVA_OPTS=-Djava.io.tmpdir=DIR"
                : String.format(
                        Locale.ROOT,
                        "a disk that syncs 4 KiB in %.2f ms (p50), %.2f ms (p99); acknowledged means: synced on a majority",
                        sync.p50Micros() / 1e3,
                        sync.p99Micros() / 1e3);
    }
}
