package io.peerlink.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Converts the retention of a group or a queue to and from the protocol, in which 0 means none. */
final class Retentions {
    private Retentions() {}

    /** Rounds up to 1 ms, so that the routers refuse a time that is too short instead of applying their default. */
    static long wire(Duration time) {
        return Math.max(1, TimeUnit.MILLISECONDS.convert(time));
    }

    static Optional<Duration> of(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
    }
}
