package io.peerlink.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.peerlink.server.edge.WebObserver;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of the web port. */
final class WebMeters implements WebObserver {
    private final MeterRegistry registry;
    private final Map<Series, Timer> requests = new ConcurrentHashMap<>();
    private final Map<StreamKind, AtomicInteger> streams = new EnumMap<>(StreamKind.class);

    private record Series(String route, int status) {}

    WebMeters(MeterRegistry registry) {
        this.registry = registry;
        for (StreamKind kind : StreamKind.values()) {
            AtomicInteger open = new AtomicInteger();
            streams.put(kind, open);
            Gauge.builder("peerlink.web.streams", open::get)
                    .description("Open event streams and WebSockets")
                    .tag("kind", kind.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    @Override
    public void responded(String route, int status, long nanos) {
        requests.computeIfAbsent(new Series(route, status), this::timer).record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer timer(Series series) {
        return Timer.builder("peerlink.web.requests")
                .description("Time from an HTTP request to its response, including the wait of a long poll")
                .tag("route", series.route())
                .tag("status", String.valueOf(series.status()))
                .register(registry);
    }

    @Override
    public void streamsChanged(StreamKind kind, int change) {
        Objects.requireNonNull(streams.get(kind)).addAndGet(change);
    }
}
