package io.peerlink.server.metrics;

import io.peerlink.protocol.v1.WebhookInfo;
import io.peerlink.server.edge.webhook.WebhookDispatcher;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The state of the webhooks, read when metrics are scraped. Only the leader has any. */
final class WebhookCollector implements MultiCollector {
    /** Any peer can set a webhook, so the number of time series needs a bound. Those that fail come first. */
    private static final int WEBHOOKS_MAX = 200;

    private static final long WAIT_SECONDS = 2;

    private final WebhookDispatcher dispatcher;

    WebhookCollector(WebhookDispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    @Override
    public MetricSnapshots collect() {
        var backlog =
                gauge("peerlink_webhook_backlog", "Inbox entries to deliver, or peers with a notification that is due");
        var failures = gauge("peerlink_webhook_failures", "Failed posts since the last success");
        var rejections = gauge(
                "peerlink_webhook_rejections", "Posts given up since the endpoint last accepted one of their kind");
        var paused = gauge("peerlink_webhook_paused", "1 if the endpoint has paused the webhook with HTTP 410");
        var errors = gauge(
                "peerlink_webhook_last_error_timestamp_seconds", "The time of the last failed post, with its error");
        List<WebhookInfo> all = dispatcher
                .list("", Integer.MAX_VALUE)
                .exceptionally(closed -> List.of())
                .completeOnTimeout(List.of(), WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
        Map<String, Long> rejected = all.stream()
                .map(WebhookInfo::getOwner)
                .collect(Collectors.toMap(owner -> owner, dispatcher::rejections));
        all.stream()
                .sorted(Comparator.comparing(webhook -> webhook.getFailures() == 0
                        && !webhook.getPaused()
                        && rejected.getOrDefault(webhook.getOwner(), 0L) == 0))
                .limit(WEBHOOKS_MAX)
                .forEach(webhook -> {
                    Labels owner = Labels.of("owner", webhook.getOwner());
                    backlog.dataPoint(point(owner, webhook.getBacklog()));
                    failures.dataPoint(point(owner, webhook.getFailures()));
                    rejections.dataPoint(point(owner, rejected.getOrDefault(webhook.getOwner(), 0L)));
                    paused.dataPoint(point(owner, webhook.getPaused() ? 1 : 0));
                    if (!webhook.getLastError().isEmpty()) {
                        errors.dataPoint(
                                point(owner.add("error", webhook.getLastError()), webhook.getLastErrorAtMs() / 1_000));
                    }
                });
        return MetricSnapshots.of(
                backlog.build(), failures.build(), rejections.build(), paused.build(), errors.build());
    }

    private static GaugeSnapshot.Builder gauge(String name, String help) {
        return GaugeSnapshot.builder().name(name).help(help);
    }

    private static GaugeSnapshot.GaugeDataPointSnapshot point(Labels labels, long value) {
        return GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value((double) value)
                .build();
    }
}
