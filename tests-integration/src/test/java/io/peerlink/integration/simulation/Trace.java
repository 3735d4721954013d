package io.peerlink.integration.simulation;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records a run's events as a hash, and optionally as lines of text. */
final class Trace {
    private final @Nullable Consumer<String> reader;
    private long hash = 1;
    private long lines;
    private @Nullable String complaint;

    /** {@code reader} receives the lines, and may be null. */
    Trace(@Nullable Consumer<String> reader) {
        this.reader = reader;
    }

    /** Records an event with two numeric arguments. */
    void add(long nanos, String what, long one, long other) {
        mix(nanos);
        mix(what.hashCode());
        mix(one);
        mix(other);
        lines++;
        if (reader != null) {
            reader.accept(String.format("%,15d us %s %d %d", nanos / 1_000, what, one, other));
        }
    }

    /** Records the first violation. It is stored instead of thrown, because callbacks must not throw. */
    void complain(String what) {
        if (complaint == null) {
            complaint = what;
        }
    }

    Optional<String> complaint() {
        return Optional.ofNullable(complaint);
    }

    private void mix(long value) {
        hash = (hash ^ value) * 0x9E3779B97F4A7C15L;
        hash ^= hash >>> 29;
    }

    /** Returns a hash that is equal for runs with the same events. */
    long hash() {
        return hash;
    }

    /** Returns the number of events. */
    long lines() {
        return lines;
    }
}
