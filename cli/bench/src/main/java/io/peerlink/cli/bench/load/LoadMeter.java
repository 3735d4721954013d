package io.peerlink.cli.bench.load;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Records the count and latency of events in a measurement window. Latency counts from the scheduled send time, which avoids coordinated
 * omission. Thread-safe.
 */
public final class LoadMeter {
    private static final long LONGEST_MICROS = TimeUnit.HOURS.toMicros(1);
    private static final int DIGITS = 3;
    /** The number of per-second buckets. Later events go into the last bucket. */
    private static final int SECONDS_MAX = (int) TimeUnit.DAYS.toSeconds(1);

    private final Histogram micros = new ConcurrentHistogram(LONGEST_MICROS, DIGITS);
    private final AtomicLong events = new AtomicLong();
    private final AtomicIntegerArray seconds = new AtomicIntegerArray(SECONDS_MAX);
    private volatile long from = Long.MAX_VALUE;
    private volatile long until = Long.MAX_VALUE;

    /** Starts the measurement window. */
    public void open() {
        from = System.nanoTime();
    }

    /** Ends the measurement window. */
    public void close() {
        until = System.nanoTime();
    }

    /**
     * Records an event. It is counted if it occurs in the window. It is timed if it was scheduled in the window, even if it occurs later.
     */
    public void add(long dueNanos) {
        long now = System.nanoTime();
        if (from != Long.MAX_VALUE && now - from >= 0 && (until == Long.MAX_VALUE || now - until < 0)) {
            events.incrementAndGet();
            seconds.incrementAndGet((int) Math.min(SECONDS_MAX - 1, TimeUnit.NANOSECONDS.toSeconds(now - from)));
        }
        if (from != Long.MAX_VALUE && dueNanos - from >= 0 && (until == Long.MAX_VALUE || dueNanos - until < 0)) {
            micros.recordValue(Math.clamp((now - dueNanos) / 1_000, 1, LONGEST_MICROS));
        }
    }

    /** Returns the number of events in the window. */
    long count() {
        return events.get();
    }

    /** Returns the average number of events per second in the window. */
    public double perSecond() {
        return events.get() * 1e9 / (until - from);
    }

    /** Returns the event count of each full second. A window shorter than a second has one entry. */
    public List<Long> eachSecond() {
        long whole = Math.clamp(TimeUnit.NANOSECONDS.toSeconds(until - from), 1, SECONDS_MAX);
        return IntStream.range(0, (int) whole)
                .mapToObj(i -> (long) seconds.get(i))
                .toList();
    }

    /** Returns the latencies in microseconds. */
    public Histogram micros() {
        return micros;
    }
}
