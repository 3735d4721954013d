package io.peerlink.server.logging;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Limits how often a log line repeats. Each kind of line has a burst, and then one line per minute. Thread-safe. */
public final class RepeatLimiter {
    /** Marks a line that is never suppressed, because operators need every one of its kind after a restore. */
    public static final Marker EXEMPT = MarkerFactory.getMarker("EXEMPT");

    private static final long REFILL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int KINDS_MAX = 1_000;

    private final int burst;
    private final LongSupplier nanoTime;

    /** In the order of their last use. */
    private final Map<String, Kind> kinds = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Kind {
        /** When the whole burst is available again. */
        private long refilledAtNanos;

        private long suppressed;
    }

    public RepeatLimiter(int burst, LongSupplier nanoTime) {
        this.burst = burst;
        this.nanoTime = nanoTime;
    }

    /** Returns empty if the line must be suppressed. Otherwise returns how many of its kind were suppressed since the last one. */
    public synchronized OptionalLong admit(String key) {
        long now = nanoTime.getAsLong();
        Kind kind = kinds.computeIfAbsent(key, unseen -> {
            Kind added = new Kind();
            added.refilledAtNanos = now;
            return added;
        });
        if (kinds.size() > KINDS_MAX) {
            kinds.remove(kinds.keySet().iterator().next());
        }
        long owedNanos = Math.max(0, kind.refilledAtNanos - now);
        if (owedNanos > (burst - 1) * REFILL_NANOS) {
            kind.suppressed++;
            return OptionalLong.empty();
        }
        kind.refilledAtNanos = now + owedNanos + REFILL_NANOS;
        long suppressed = kind.suppressed;
        kind.suppressed = 0;
        return OptionalLong.of(suppressed);
    }

    /** Returns the text to append to an admitted line. */
    public static String note(long suppressed) {
        return suppressed == 0 ? "" : " (" + suppressed + " similar lines were suppressed)";
    }
}
