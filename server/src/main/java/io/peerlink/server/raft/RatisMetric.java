package io.peerlink.server.raft;

import java.util.Optional;

/**
 * A reading of one Ratis metric.
 *
 * @param component the Ratis component, such as {@code log_worker}
 * @param name Ratis' name for the metric
 * @param router the other router that the metric refers to, if any
 */
public record RatisMetric(String component, String name, Optional<String> router, Reading reading) {
    /** A metric's type and value. */
    public sealed interface Reading {}

    /** A gauge. */
    public record Level(double value) implements Reading {}

    /** A monotonic counter. */
    public record Count(long value) implements Reading {}

    /** A timer: the number of events since startup, and the durations of recent ones in seconds. */
    public record Timing(long count, double median, double p99, double max) implements Reading {}
}
