package io.peerlink.cli.bench.load;

import com.google.gson.JsonObject;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.output.Printer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** The results of a benchmark run, as a table for people and as a JSON object. */
final class Measurement {
    private final List<List<Object>> timings = new ArrayList<>();
    private final List<String> counts = new ArrayList<>();
    private final JsonObject json = new JsonObject();
    private final boolean good;

    /** {@code good} is true if the run passed its checks. */
    Measurement(String workload, boolean good) {
        this.good = good;
        json.addProperty("workload", workload);
    }

    boolean isGood() {
        return good;
    }

    /** Adds a row of the table. Its JSON fields start with {@code prefix}. */
    Measurement timing(String label, String prefix, LoadMeter meter) {
        Histogram micros = meter.micros();
        timings.add(LoadReport.row(label, meter.perSecond(), micros));
        json.addProperty(prefix + "rate", Math.round(meter.perSecond()));
        json.addProperty(prefix + "mean_us", Math.round(micros.getMean()));
        json.addProperty(prefix + "p50_us", micros.getValueAtPercentile(50));
        json.addProperty(prefix + "p99_us", micros.getValueAtPercentile(99));
        json.addProperty(prefix + "max_us", micros.getMaxValue());
        return this;
    }

    Measurement count(String field, long value) {
        counts.add(String.format(Locale.ROOT, "%s %,d", field.replace('_', ' '), value));
        json.addProperty(field, value);
        return this;
    }

    void print(Printer printer) {
        printer.print(LoadReport.times(timings));
        printer.note(String.join(", ", counts));
    }

    JsonObject json(BenchEnvironment environment) {
        JsonObject all = json.deepCopy();
        all.addProperty("environment", environment.line());
        return all;
    }
}
