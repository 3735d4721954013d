package io.peerlink.cli.bench.load;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Counts and times what falls into a window. A time is taken from the moment in which the send was due, so that at a fixed
 * rate a stall counts for all that it held up (coordinated omission, Gil Tene). Thread-safe.
 */
public final class LoadMeter {
    private static final long LONGEST_MICROS = TimeUnit.HOURS.toMicros(1);
    private static final int DIGITS = 3;
    /** What happens later counts for the last of them. */
    private static final int SECONDS_MAX = (int) TimeUnit.DAYS.toSeconds(1);

    private final Histogram micros = new ConcurrentHistogram(LONGEST_MICROS, DIGITS);
    private final AtomicLong happened = new AtomicLong();
    private final AtomicIntegerArray seconds = new AtomicIntegerArray(SECONDS_MAX);
    private volatile long from = Long.MAX_VALUE;
    private volatile long until = Long.MAX_VALUE;

    /** The window begins. */
    public void open() {
        from = System.nanoTime();
    }

    /** The window ends. */
    public void close() {
        until = System.nanoTime();
    }

    /** It has just happened. What was due in the window is timed, also if it happens later; what happens in it is counted. */
    public void add(long dueNanos) {
        long now = System.nanoTime();
        if (from != Long.MAX_VALUE && now - from >= 0 && (until == Long.MAX_VALUE || now - until < 0)) {
            happened.incrementAndGet();
            seconds.incrementAndGet((int) Math.min(SECONDS_MAX - 1, TimeUnit.NANOSECONDS.toSeconds(now - from)));
        }
        if (from != Long.MAX_VALUE && dueNanos - from >= 0 && (until == Long.MAX_VALUE || dueNanos - until < 0)) {
            micros.recordValue(Math.min(LONGEST_MICROS, Math.max(1, (now - dueNanos) / 1_000)));
        }
    }

    /** How often it happened in the window. */
    long count() {
        return happened.get();
    }

    /** How often a second, on average over the window. */
    public double perSecond() {
        return happened.get() * 1e9 / (until - from);
    }

    /** How often in each whole second of the window; all in one if it was shorter. */
    public List<Long> eachSecond() {
        long whole = Math.min(SECONDS_MAX, Math.max(1, TimeUnit.NANOSECONDS.toSeconds(until - from)));
        return IntStream.range(0, (int) whole)
                .mapToObj(i -> (long) seconds.get(i))
                .toList();
    }

    /** Microseconds. */
    public Histogram micros() {
        return micros;
    }
}
