package io.peerlink.cli.bench.load;

import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code peerlink bench queue}. */
@Command(
        name = "queue",
        header = "Measure the throughput of a work queue.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. One producer sends jobs, and the",
            "workers confirm them. The row \"next job\" is a worker's wait between two jobs. With --backlog and",
            "--prefetch 0, that is the latency of one lease. The run fails unless every job is confirmed exactly once."
        })
public final class QueueBenchCommand extends MeasurementCommand {
    @Option(names = "--workers", paramLabel = "N", description = "number of workers (default: 8)")
    private int workers = 8;

    @Option(
            names = "--prefetch",
            paramLabel = "N",
            description = "jobs that a worker holds besides the running one (default: 500)")
    private int prefetch = 500;

    @Option(
            names = "--backlog",
            paramLabel = "N",
            description = "preload N jobs, and keep at least N waiting (default: 0)")
    private int backlog;

    @Option(names = "--in-flight", paramLabel = "N", description = "the producer's sends in flight (default: 1000)")
    private int inFlight = 1_000;

    @Option(names = "--size", paramLabel = "BYTES", description = "body size (default: 100)")
    private int size = 100;

    @Option(names = "--keys", paramLabel = "N", description = "spread the jobs over N order keys (default: no keys)")
    private int keys;

    @Option(
            names = "--blocked",
            paramLabel = "N",
            description = "preload N jobs of one more order key, which wait until they expire (default: 0)")
    private int blocked;

    @Override
    void validate() {
        requireRange("--keys", keys, 0, 100_000_000);
        requireRange("--blocked", blocked, 0, 100_000_000);
        requireRange("--workers", workers, 1, 1_000);
        requireRange("--prefetch", prefetch, 0, 10_000);
        requireRange("--backlog", backlog, 0, 100_000_000);
        requireRange("--in-flight", inFlight, 1, LoadBench.UNSETTLED_MAX);
        requireRange("--size", size, LoadBody.BYTES, 1 << 18);
    }

    @Override
    Measurement measure(BenchPeers peers, Consumer<String> progress) throws InterruptedException {
        try (QueueBench bench = new QueueBench(
                peers,
                new QueueBench.Plan(workers, prefetch, backlog, keys, blocked, inFlight, size, warmUp, duration))) {
            return bench.run(progress);
        }
    }
}
