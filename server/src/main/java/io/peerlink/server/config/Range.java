package io.peerlink.server.config;

import io.peerlink.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The valid range of a configuration value.
 *
 * @param text formats a value in configuration syntax
 */
record Range<T extends Comparable<T>>(T min, T max, Function<T, String> text) {
    private static final List<String> UNITS = List.of("", " KiB", " MiB", " GiB", " TiB", " PiB");

    static Range<Long> ofNumbers(long min, long max) {
        return new Range<>(min, max, Object::toString);
    }

    static Range<Long> ofBytes(long min, long max) {
        return new Range<>(min, max, Range::bytes);
    }

    static Range<Duration> ofTimes(Duration min, Duration max) {
        return new Range<>(min, max, Durations::format);
    }

    boolean has(T value) {
        return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }

    @Override
    public String toString() {
        return text.apply(min) + " to " + text.apply(max);
    }

    /** Formats a size in the largest unit that divides it evenly. */
    private static String bytes(long bytes) {
        int unit = bytes == 0 ? 0 : Math.min(Long.numberOfTrailingZeros(bytes) / 10, UNITS.size() - 1);
        return (bytes >> (10 * unit)) + UNITS.get(unit);
    }
}
