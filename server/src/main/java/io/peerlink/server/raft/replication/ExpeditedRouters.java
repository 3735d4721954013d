package io.peerlink.server.raft.replication;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The routers whose clients wait for entries, so that neither replication nor applying may be deferred for them. Thread-safe. */
public final class ExpeditedRouters {
    /** A router repeats its report every second. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier nanoTime;
    private final Map<String, Long> reportedNanos = new ConcurrentHashMap<>();
    private final Map<String, Runnable> wakeUps = new ConcurrentHashMap<>();

    public ExpeditedRouters(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Sets the task that ends a delay in progress for this router. It must not block. */
    public void onAdded(String routerId, Runnable wakeUp) {
        wakeUps.put(routerId, wakeUp);
    }

    public void add(String routerId) {
        boolean known = contains(routerId);
        reportedNanos.put(routerId, nanoTime.getAsLong());
        if (!known) {
            wakeUps.getOrDefault(routerId, () -> {}).run();
        }
    }

    public boolean contains(String routerId) {
        Long reported = reportedNanos.get(routerId);
        return reported != null && nanoTime.getAsLong() - reported < VALID_NANOS;
    }
}
