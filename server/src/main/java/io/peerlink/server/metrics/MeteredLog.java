package io.peerlink.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.ValueAtPercentile;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.peerlink.log.v1.Batch;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.Commands;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Wraps the log to record each entry's size and its latency until it is applied on this router. */
final class MeteredLog implements CommandLog {
    private static final double P99 = 0.99;

    private final CommandLog log;
    private final Timer commit;

    /** Not exported. Its short window lets a live chart follow the latency, and reading it resets nothing. */
    private final Timer recentCommit = Timer.builder("recent.commit")
            .publishPercentiles(P99)
            .distributionStatisticExpiry(Duration.ofSeconds(10))
            .register(new SimpleMeterRegistry());

    private final DistributionSummary commands;
    private final DistributionSummary bytes;
    private final Counter lost;

    MeteredLog(MeterRegistry registry, CommandLog log) {
        this.log = log;
        this.commit = Timer.builder("peerlink.commit")
                .description(
                        "Time from appending an entry until a majority has stored it and this router has applied it")
                .serviceLevelObjectives(LatencyBuckets.ALL)
                .publishPercentiles(P99)
                .register(registry);
        this.commands = DistributionSummary.builder("peerlink.batch.commands")
                .description("Commands per log entry")
                .serviceLevelObjectives(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000)
                .register(registry);
        this.bytes = DistributionSummary.builder("peerlink.batch")
                .description("Size of a log entry")
                .baseUnit("bytes")
                .serviceLevelObjectives(256, 1_024, 4_096, 16_384, 65_536, 262_144, 1_048_576)
                .register(registry);
        this.lost = Counter.builder("peerlink.entries.unknown")
                .description("Appended entries whose outcome is unknown to this router")
                .register(registry);
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        long start = System.nanoTime();
        commands.record(Commands.count(batch));
        // Protobuf caches the size, so serializing the batch does not compute it again.
        bytes.record(batch.getSerializedSize());
        CompletableFuture<AppendResult> result = log.append(batch);
        result.thenAccept(found -> {
            if (found instanceof AppendResult.Applied) {
                found.done().thenRun(() -> {
                    long nanos = System.nanoTime() - start;
                    commit.record(nanos, TimeUnit.NANOSECONDS);
                    recentCommit.record(nanos, TimeUnit.NANOSECONDS);
                });
            } else {
                lost.increment();
            }
        });
        return result;
    }

    /** Returns the 99th percentile of the commit times of about the last 10 s, in microseconds; 0 without any. */
    long p99Micros() {
        for (ValueAtPercentile value : recentCommit.takeSnapshot().percentileValues()) {
            return (long) value.value(TimeUnit.MICROSECONDS);
        }
        return 0;
    }
}
