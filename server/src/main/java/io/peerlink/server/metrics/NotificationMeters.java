package io.peerlink.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.peerlink.server.edge.notification.Notifier;
import io.peerlink.server.edge.notification.Tally;
import java.util.Locale;

/** The pushes and mails of this router. Only a leader sends any. */
final class NotificationMeters {
    private NotificationMeters() {}

    static void register(MeterRegistry registry, Notifier notifier) {
        notifier.tallies().forEach((medium, tally) -> {
            for (Tally.Result result : Tally.Result.values()) {
                FunctionCounter.builder("peerlink.notifications", notifier, _ -> tally.count(result))
                        .description("Attempts to send a push or a mail")
                        .tags("medium", medium, "result", result.name().toLowerCase(Locale.ROOT))
                        .register(registry);
            }
            Gauge.builder(
                            "peerlink.notifications.failing",
                            () -> notifier.isLeading() ? tally.failures().size() : 0)
                    .description("Push services, or mail relays, whose last attempt failed")
                    .tag("medium", medium)
                    .register(registry);
        });
    }
}
