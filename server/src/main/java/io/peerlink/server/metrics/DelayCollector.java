package io.peerlink.server.metrics;

import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** How far the release of schedules and the purge of erased content lag, read when metrics are scraped. */
final class DelayCollector implements MultiCollector {
    private final LinearizableReads reads;

    DelayCollector(LinearizableReads reads) {
        this.reads = reads;
    }

    @Override
    public MetricSnapshots collect() {
        try {
            return reads.read(view -> {
                long pendingSinceMs = view.erasures().purge().pendingSinceMs();
                return MetricSnapshots.of(
                        gauge(
                                "peerlink_schedule_overdue_seconds",
                                "How long the oldest due schedule has waited for its release",
                                view.schedules().overdueMs()),
                        gauge(
                                "peerlink_purge_pending_seconds",
                                "How long the purge of erased content has been in progress",
                                pendingSinceMs == 0 ? 0 : view.clockMs() - pendingSinceMs));
            });
        } catch (LogUnavailableException e) {
            return MetricSnapshots.of();
        }
    }

    private static GaugeSnapshot gauge(String name, String help, long millis) {
        return GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                        .value(millis / 1e3)
                        .build())
                .build();
    }
}
