package io.peerlink.benchmarks.nats;

import com.google.gson.JsonObject;
import java.util.List;

/**
 * A workload of {@code peerlink bench}. {@link NatsLoad} takes the same arguments.
 *
 * @param figure the field of the generator's report that the comparison uses
 */
record Load(String workload, List<String> options, String figure) {
    static Load rate(String workload, String... options) {
        return new Load(workload, List.of(options), "rate");
    }

    /** The figure in the report: a rate per second, or a time in milliseconds. */
    double resultOf(JsonObject report) {
        double value = report.get(figure).getAsDouble();
        return figure.endsWith("_us") ? value / 1_000 : value;
    }
}
