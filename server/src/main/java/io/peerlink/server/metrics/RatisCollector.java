package io.peerlink.server.metrics;

import io.peerlink.server.raft.RatisMetric;
import io.peerlink.server.raft.node.RatisMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Exports Ratis' metrics as {@code ratis_...}. Those that dashboards depend on are also exported under PeerLink names, which stay stable if
 * Ratis renames them. The snapshots are rebuilt on each scrape.
 */
final class RatisCollector implements MultiCollector {
    private static final String ELECTIONS = "ratis_leader_election_election_count";
    private static final String SYNC = "ratis_log_worker_sync_time";

    private final RatisMetrics measures;

    RatisCollector(RatisMetrics measures) {
        this.measures = measures;
    }

    @Override
    public MetricSnapshots collect() {
        // Keep one value per name and router. If two Ratis metrics map to the same name, the last one wins.
        Map<String, Map<Labels, RatisMetric.Reading>> byName = new TreeMap<>();
        for (RatisMetric measure : measures.read()) {
            Labels labels =
                    measure.router().map(router -> Labels.of("router", router)).orElse(Labels.EMPTY);
            byName.computeIfAbsent(name(measure), name -> new TreeMap<>()).put(labels, measure.reading());
        }
        List<MetricSnapshot> snapshots = new ArrayList<>();
        byName.forEach((name, readings) -> snapshots.add(snapshot(name, "Metric reported by Apache Ratis", readings)));
        Map<Labels, RatisMetric.Reading> none = Map.of(Labels.EMPTY, new RatisMetric.Count(0));
        snapshots.add(snapshot(
                "peerlink_elections",
                "Elections in which this router was a candidate",
                byName.getOrDefault(ELECTIONS, none)));
        if (byName.containsKey(SYNC)) {
            snapshots.add(snapshot("peerlink_fsync_seconds", "Duration of Raft log fsync calls", byName.get(SYNC)));
        }
        return new MetricSnapshots(snapshots);
    }

    private static String name(RatisMetric measure) {
        String words = (measure.component() + "_" + measure.name())
                .replaceAll("([a-z0-9])([A-Z])", "$1_$2")
                .replaceAll("[^A-Za-z0-9_]", "_")
                .toLowerCase(Locale.ROOT);
        return PrometheusNaming.sanitizeMetricName("ratis_" + words);
    }

    private static MetricSnapshot snapshot(String name, String help, Map<Labels, RatisMetric.Reading> readings) {
        List<CounterDataPointSnapshot> counts = new ArrayList<>();
        List<GaugeDataPointSnapshot> levels = new ArrayList<>();
        List<SummaryDataPointSnapshot> timings = new ArrayList<>();
        readings.forEach((labels, reading) -> {
            switch (reading) {
                case RatisMetric.Count count ->
                    counts.add(CounterDataPointSnapshot.builder()
                            .labels(labels)
                            .value((double) count.value())
                            .build());
                case RatisMetric.Level level ->
                    levels.add(GaugeDataPointSnapshot.builder()
                            .labels(labels)
                            .value(level.value())
                            .build());
                case RatisMetric.Timing timing -> timings.add(timing(labels, timing));
            }
        });
        // All readings with one name have the same type.
        MetricMetadata metadata = new MetricMetadata(name, help);
        if (!timings.isEmpty()) {
            return new SummarySnapshot(metadata, timings);
        }
        return levels.isEmpty() ? new CounterSnapshot(metadata, counts) : new GaugeSnapshot(metadata, levels);
    }

    private static SummaryDataPointSnapshot timing(Labels labels, RatisMetric.Timing timing) {
        return SummaryDataPointSnapshot.builder()
                .labels(labels)
                .count(timing.count())
                .quantiles(Quantiles.builder()
                        .quantile(0.5, timing.median())
                        .quantile(0.99, timing.p99())
                        .quantile(1.0, timing.max())
                        .build())
                .build();
    }
}
