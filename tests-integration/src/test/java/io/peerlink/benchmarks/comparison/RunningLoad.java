package io.peerlink.benchmarks.comparison;

import io.peerlink.benchmarks.contention.Bench;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Scrape;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A load generator that is running against one cluster, and the costs of its messages. Not thread-safe. */
final class RunningLoad implements AutoCloseable {
    private static final String SENT = "peerlink_outcomes_total{code=\"SENT\"}";

    private final PeerLinkCluster cluster;
    private final Load load;
    private final long sentBefore;
    private final Process generator;

    record Sample(long nanos, long sent, ProcessCounters routers, ProcessCounters generator) {}

    RunningLoad(PeerLinkCluster cluster, Load load, int warmUpSeconds, int seconds) throws IOException {
        this.cluster = cluster;
        this.load = load;
        this.sentBefore = sent();
        this.generator = cluster.generator(load, warmUpSeconds, seconds)
                .redirectOutput(ProcessBuilder.Redirect.PIPE)
                .start();
    }

    boolean hasBegun() {
        requireAlive();
        return sent() > sentBefore;
    }

    Sample sample() throws IOException {
        requireAlive();
        long sent = sent();
        return new Sample(
                System.nanoTime(),
                sent,
                ProcessCounters.of(
                        cluster.routers().stream().map(LocalRouter::pid).toList()),
                ProcessCounters.of(List.of(generator.pid())));
    }

    /** Returns the figures between two samples, by name. For a latency, it waits for the generator's report. */
    Map<String, Double> figures(Sample before, Sample after) throws IOException, InterruptedException {
        double messages = (double) (after.sent() - before.sent());
        Map<String, Double> figures = new LinkedHashMap<>();
        if (!load.figure().equals("rate")) {
            figures.put("latency, ms", load.resultOf(Bench.figures(generator)));
        }
        figures.put("messages per second", messages * 1e9 / (after.nanos() - before.nanos()));
        figures.put(
                "routers' CPU time, µs",
                (after.routers().cpuMicros() - before.routers().cpuMicros()) / messages);
        figures.put("routers' context switches", after.routers().switchesSince(before.routers()) / messages);
        figures.put(
                "routers' bytes written",
                (after.routers().writtenBytes() - before.routers().writtenBytes()) / messages);
        figures.put(
                "generator's CPU time, µs",
                (after.generator().cpuMicros() - before.generator().cpuMicros()) / messages);
        return figures;
    }

    private long sent() {
        return cluster.routers().stream()
                .mapToLong(router -> (long) Scrape.of(router).value(SENT))
                .sum();
    }

    private void requireAlive() {
        if (!generator.isAlive()) {
            throw new IllegalStateException(
                    "the generator of " + load.workload() + " exited with status " + generator.exitValue());
        }
    }

    @Override
    public void close() {
        generator.destroyForcibly().onExit().join();
    }
}
