package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/** Formats the results of a load run. */
public record LoadReport(Workload plan, LoadBench.Result result, BenchEnvironment environment) {
    private static final List<String> TIMED = List.of("ms until", "a second", "p50", "p90", "p99", "p99.9", "max");

    Figures figures() {
        return Figures.of(plan, result, environment);
    }

    LoadPlot.Picture picture() {
        Map<String, Histogram> micros = new LinkedHashMap<>();
        micros.put("until acknowledged", result.acknowledgedMicros());
        if (plan.shape().receivesDuringRun()) {
            micros.put("until delivered", result.micros());
        }
        return new LoadPlot.Picture(
                plan.shape().name().toLowerCase(Locale.ROOT),
                micros,
                plan.shape().receivesDuringRun() ? "deliveries" : "sends",
                result.perSecond());
    }

    /** Prints the report, with ratios if an {@code earlier} run is given. */
    void print(Printer printer, Optional<Figures> earlier) {
        printer.note(environment.line());
        if (plan.via() == Via.HTTP) {
            printer.note("senders use HTTP, each with one connection and one request in flight; receivers use gRPC");
        } else if (plan.via() == Via.WEBSOCKET) {
            printer.note("senders use WebSocket, each with one connection; receivers use gRPC");
        }
        printer.print(times(timed()));
        if (!result.routers().isEmpty()) {
            printer.print(new Table(List.of("router", "processors", "memory mb"), used()));
        }
        printer.note(String.format(
                Locale.ROOT,
                "acknowledged %,d, delivered %,d, lost %,d, doubled %,d, errors %,d, held back %,d",
                result.acknowledged(),
                result.delivered(),
                result.lost(),
                result.doubled(),
                result.errors(),
                result.heldBack()));
        result.routers().stream()
                .filter(router -> !router.ranThroughout())
                .forEach(router ->
                        printer.note("router " + router.id() + " ended meanwhile: the figures are of the others"));
        if (result.micros().getTotalCount() == 0) {
            printer.note("nothing that was due in the measured time came to its end: measure for longer (--duration)");
        }
        earlier.ifPresent(before -> figures().compare(printer, before));
    }

    /** Builds a table from rows of {@link #row}. */
    public static Table times(List<List<Object>> rows) {
        return new Table(TIMED, rows);
    }

    private List<List<Object>> timed() {
        List<List<Object>> rows = new ArrayList<>();
        rows.add(row("acknowledged", result.acknowledgedRate(), result.acknowledgedMicros()));
        if (plan.shape().receivesDuringRun()) {
            rows.add(row("delivered", result.rate(), result.micros()));
        }
        return rows;
    }

    /** Returns a row with an event's rate and its latency percentiles. */
    public static List<Object> row(String until, double rate, Histogram micros) {
        if (micros.getTotalCount() == 0) {
            return List.of(until, String.format(Locale.ROOT, "%,.0f", rate), "none", "none", "none", "none", "none");
        }
        return List.of(
                until,
                String.format(Locale.ROOT, "%,.0f", rate),
                millis(micros.getValueAtPercentile(50)),
                millis(micros.getValueAtPercentile(90)),
                millis(micros.getValueAtPercentile(99)),
                millis(micros.getValueAtPercentile(99.9)),
                millis(micros.getMaxValue()));
    }

    private static String millis(long micros) {
        return String.format(Locale.ROOT, "%.2f", micros / 1e3);
    }

    private List<List<Object>> used() {
        double measuredMs = plan.time().toMillis();
        return result.routers().stream()
                .map(use -> List.<Object>of(
                        use.id(),
                        String.format(Locale.ROOT, "%.2f", use.cpuMs() / measuredMs),
                        use.residentMb().isPresent() ? use.residentMb().getAsLong() : "unknown"))
                .toList();
    }
}
