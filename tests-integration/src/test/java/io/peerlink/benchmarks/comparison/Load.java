package io.peerlink.benchmarks.comparison;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * A workload of {@code peerlink bench}. {@link NatsLoad} takes the same arguments.
 *
 * @param figure the field of the generator's report that the comparison uses
 */
record Load(String workload, List<String> options, String figure) {
    static Load rate(String workload, String... options) {
        return new Load(workload, List.of(options), "rate");
    }

    /** Returns this load with one more option. */
    Load with(String option) {
        return new Load(
                workload, Stream.concat(options.stream(), Stream.of(option)).toList(), figure);
    }

    /** Returns true if the figure is a rate, and each sender keeps many messages in flight. */
    boolean isPipelined() {
        return figure.equals("rate") && !options.contains("--in-flight");
    }

    /** The figure in the report: a rate per second, or a time in milliseconds. */
    double resultOf(JsonObject report) {
        double value = report.get(figure).getAsDouble();
        return figure.endsWith("_us") ? value / 1_000 : value;
    }
}
