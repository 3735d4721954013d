package io.peerlink.server.edge.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Counts the members of each queue that recently worked through any router. Thread-safe. */
public final class ActiveWorkers {
    private static final long WINDOW_MS = Duration.ofMinutes(2).toMillis();
    /** This many entries use about 25 MiB with the longest names. */
    private static final int WORKERS_MAX = 100_000;

    private record Worker(String queue, String peer) {}

    private final LongSupplier clockMs;
    /** Least recently active first. */
    private final Map<Worker, Long> activeAtMs = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<String, Integer> counts = new HashMap<>();

    public ActiveWorkers(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    public synchronized void active(String queue, String peer) {
        if (activeAtMs.put(new Worker(queue, peer), clockMs.getAsLong()) == null) {
            counts.merge(queue, 1, Integer::sum);
            expire();
        }
    }

    synchronized int count(String queue) {
        expire();
        return counts.getOrDefault(queue, 0);
    }

    private void expire() {
        long cutoffMs = clockMs.getAsLong() - WINDOW_MS;
        for (var oldest = activeAtMs.entrySet().iterator(); oldest.hasNext(); ) {
            Map.Entry<Worker, Long> worker = oldest.next();
            if (worker.getValue() > cutoffMs && activeAtMs.size() <= WORKERS_MAX) {
                return;
            }
            counts.computeIfPresent(worker.getKey().queue(), (queue, count) -> count == 1 ? null : count - 1);
            oldest.remove();
        }
    }
}
