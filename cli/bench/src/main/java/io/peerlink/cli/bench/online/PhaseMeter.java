package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.support.Pacer;
import io.peerlink.cli.bench.support.RouterUsage;
import io.peerlink.cli.local.LocalRouter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures consecutive phases, from its creation. It samples the routers in the background, because an exited process has no figures. */
final class PhaseMeter implements AutoCloseable {
    private static final int SAMPLES_PER_SECOND = 5;

    /** One phase. Its limits are times since the Unix epoch, and {@code routers} is keyed by id. */
    record Span(
            Phase phase,
            long fromMillis,
            long untilMillis,
            int disconnections,
            long generatorCpuMs,
            Map<String, UsageMeter.Usage> routers) {
        double seconds() {
            return (untilMillis - fromMillis) / 1e3;
        }

        long routersCpuMs() {
            return routers.values().stream().mapToLong(UsageMeter.Usage::cpuMs).sum();
        }
    }

    private final Map<LocalRouter, UsageMeter> meters = new LinkedHashMap<>();
    private final List<Span> spans = new ArrayList<>();
    private final Pacer sampler;
    private long fromMillis = System.currentTimeMillis();
    private long earlierCpuMs = ownCpuMs();
    private int earlierDisconnections;

    PhaseMeter(List<LocalRouter> routers) {
        routers.forEach(router -> meters.put(router, new UsageMeter()));
        sample();
        meters.values().forEach(UsageMeter::take);
        sampler = new Pacer(SAMPLES_PER_SECOND, due -> sample());
    }

    /** Ends a phase and begins the next one. {@code disconnections} counts from the start of the run. */
    Span end(Phase phase, int disconnections) {
        sample();
        Map<String, UsageMeter.Usage> usage = new LinkedHashMap<>();
        meters.forEach((router, meter) -> usage.put(router.id(), meter.take()));
        long cpuMs = ownCpuMs();
        Span span = new Span(
                phase,
                fromMillis,
                System.currentTimeMillis(),
                disconnections - earlierDisconnections,
                cpuMs - earlierCpuMs,
                usage);
        spans.add(span);
        fromMillis = span.untilMillis();
        earlierCpuMs = cpuMs;
        earlierDisconnections = disconnections;
        return span;
    }

    List<Span> spans() {
        return List.copyOf(spans);
    }

    private void sample() {
        meters.forEach((router, meter) -> meter.add(RouterUsage.of(router)));
    }

    private static long ownCpuMs() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
    }

    @Override
    public void close() {
        sampler.close();
    }
}
