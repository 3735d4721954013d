package io.peerlink.server.metrics;

import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.StateView;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.stream.Stream;

/** The state of the work queues, read when metrics are scraped. */
final class QueueCollector implements MultiCollector {
    /** Any peer can create queues, so the number of time series needs a bound. */
    private static final int QUEUES_MAX = 200;

    private static final List<Double> BOUNDS_SECONDS = Stream.concat(
                    QueueView.Durations.BOUNDS_MS.stream().map(bound -> bound / 1e3),
                    Stream.of(Double.POSITIVE_INFINITY))
            .toList();

    private final LinearizableReads reads;

    QueueCollector(LinearizableReads reads) {
        this.reads = reads;
    }

    @Override
    public MetricSnapshots collect() {
        var jobs = GaugeSnapshot.builder()
                .name("peerlink_queue_jobs")
                .help("Unfinished jobs and dead letters of a queue, by state");
        var age = GaugeSnapshot.builder()
                .name("peerlink_queue_oldest_ready_seconds")
                .help("Age of the oldest job that waits for a worker");
        var sent = CounterSnapshot.builder().name("peerlink_queue_sent").help("Jobs sent to a queue");
        var ended = CounterSnapshot.builder().name("peerlink_queue_ended").help("Jobs that have ended, by result");
        var waited = HistogramSnapshot.builder()
                .name("peerlink_queue_wait_seconds")
                .help("How long jobs waited for each lease");
        var ran = HistogramSnapshot.builder()
                .name("peerlink_queue_run_seconds")
                .help("Time from the lease of a job to the end of the attempt");
        try {
            long nowMs = reads.read(StateView::clockMs);
            for (QueueView.Summary queue : reads.read(view -> view.queues().all("", QUEUES_MAX))) {
                Labels name = Labels.of("queue", queue.name());
                jobs.dataPoint(gauge(name.add("state", "ready"), queue.counts().ready()))
                        .dataPoint(gauge(name.add("state", "scheduled"), queue.scheduled()))
                        .dataPoint(gauge(name.add("state", "blocked"), queue.blocked()))
                        .dataPoint(gauge(
                                name.add("state", "delayed"), queue.counts().delayed()))
                        .dataPoint(gauge(
                                name.add("state", "leased"), queue.counts().leased()))
                        .dataPoint(
                                gauge(name.add("state", "dead"), queue.counts().dead()));
                age.dataPoint(
                        gauge(name, queue.oldestReadyAtMs() == 0 ? 0 : (nowMs - queue.oldestReadyAtMs()) / 1_000));
                waited.dataPoint(histogram(name, queue.waited()));
                ran.dataPoint(histogram(name, queue.ran()));
                sent.dataPoint(counter(name, queue.totals().sent()));
                ended.dataPoint(counter(
                                name.add("result", "confirmed"), queue.totals().confirmed()))
                        .dataPoint(counter(
                                name.add("result", "failed"), queue.totals().failed()))
                        .dataPoint(counter(
                                name.add("result", "expired"), queue.totals().expired()))
                        .dataPoint(counter(
                                name.add("result", "cancelled"), queue.totals().cancelled()));
            }
        } catch (LogUnavailableException e) {
            return MetricSnapshots.of();
        }
        return MetricSnapshots.of(jobs.build(), age.build(), sent.build(), ended.build(), waited.build(), ran.build());
    }

    private static HistogramSnapshot.HistogramDataPointSnapshot histogram(Labels labels, QueueView.Durations times) {
        return HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .labels(labels)
                .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS_SECONDS, times.counts()))
                .sum(times.sumMs() / 1e3)
                .build();
    }

    private static GaugeSnapshot.GaugeDataPointSnapshot gauge(Labels labels, long value) {
        return GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) value)
                .build();
    }

    private static CounterSnapshot.CounterDataPointSnapshot counter(Labels labels, long value) {
        return CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(labels)
                .value((double) value)
                .build();
    }
}
