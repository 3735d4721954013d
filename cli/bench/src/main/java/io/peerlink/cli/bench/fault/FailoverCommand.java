package io.peerlink.cli.bench.fault;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.cli.bench.load.Figures;
import io.peerlink.cli.bench.load.LoadPlot;
import io.peerlink.cli.bench.load.LoadReport;
import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.bench.support.Disruption;
import io.peerlink.cli.bench.support.NamedServers;
import io.peerlink.cli.bench.support.RoundTripOption;
import io.peerlink.cli.bench.support.SyncLatency;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink bench failover}. */
@Command(
        name = "failover",
        header = "Measure the pause in acknowledgements when the leader fails.",
        description = {
            "Starts a temporary three-router cluster, sends at a fixed rate and repeatedly disrupts the leader.",
            "Reports the longest gap between two acknowledgements in each round, and the send latency over the whole",
            "run. All routers share one disk, so each gap is shown with the slowest fsync of that round, to",
            "distinguish disk stalls from router stalls. Exits with 1 if a send failed or an acknowledged message was",
            "lost, duplicated or reordered."
        })
public final class FailoverCommand implements Callable<Integer> {
    private static final int RATE_MAX = 20_000;
    private static final double MEDIAN = 0.5;
    private static final double WORST = 1;
    private static final Duration WARM_UP_MAX = Duration.ofHours(1);

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "20",
            description = "number of rounds (default: ${DEFAULT-VALUE})")
    private int kills;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "500",
            description = "sends per second (default: ${DEFAULT-VALUE})")
    private int rate;

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            defaultValue = "100",
            description = "body size (default: ${DEFAULT-VALUE})")
    private int size;

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            defaultValue = "kill",
            description = "fault to inject: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private Disruption fault = Disruption.KILL;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "warm-up before the first round, up to 1h (default: ${DEFAULT-VALUE})")
    private Duration warmUp = Duration.ofSeconds(10);

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "1d",
            description = "start no new round after this time (default: ${DEFAULT-VALUE})")
    private Duration duration = Duration.ofDays(1);

    @Option(names = "--json", description = "print the results as a JSON object on the last line")
    private boolean json;

    @Option(names = "--csv", description = "print the results as CSV (header and values) on the last two lines")
    private boolean csv;

    @Option(names = "--no-progress", description = "do not print each round on standard error")
    private boolean quiet;

    @Option(
            names = "--compare",
            paramLabel = "FILE",
            description = "compare the results with the --json output of an earlier run")
    private @Nullable Path compare;

    @Option(
            names = "--plot",
            paramLabel = "FILE",
            description = "plot latency percentiles and throughput to FILE.svg or FILE.png")
    private @Nullable Path plot;

    @Option(names = "--keep", description = "keep the temporary directory with data and logs")
    private boolean keep;

    @Mixin
    private RoundTripOption roundTrip = new RoundTripOption();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        NamedServers.refuse(Objects.requireNonNull(spec));
        if (kills < 1 || rate < 1 || rate > RATE_MAX || warmUp.compareTo(WARM_UP_MAX) > 0) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "--kills must be at least 1, --rate 1 to " + RATE_MAX + ", --warmup 0s to 1h",
                    "");
        }
        roundTrip.check(true);
        Optional<Figures> earlier = Optional.ofNullable(compare).map(Figures::read);
        Optional<LoadPlot> drawing = Optional.ofNullable(plot).map(LoadPlot::new);
        boolean good = false;
        boolean tls = CommonOptions.of(spec).asksForTls();
        try (BenchCluster cluster = new BenchCluster("", keep, tls)) {
            BenchEnvironment environment = BenchEnvironment.here(
                    spec.root().version()[0], tls, Optional.of(SyncLatency.measure(cluster.directory())));
            roundTrip.applyTo(cluster);
            FailoverBench.Plan plan = new FailoverBench.Plan(fault, kills, duration, rate, size, warmUp);
            FailoverBench.Result result = new FailoverBench(cluster, plan).run(this::printRound);
            report(result, environment, earlier);
            if (drawing.isPresent()) {
                Map<String, Histogram> micros = Map.of("until acknowledged", result.micros());
                drawing.get().write(new LoadPlot.Picture("failover", micros, "sends", result.perSecond()));
            }
            good = result.good();
            if (good) {
                cluster.markSuccessful();
            }
        }
        return good ? ExitCode.OK.number() : ExitCode.FAILED.number();
    }

    private void printRound(FailoverBench.Round round) {
        if (!quiet) {
            System.err.println("gap " + round.gapMs() + " ms, disk " + round.diskMs() + " ms");
        }
    }

    private void report(FailoverBench.Result result, BenchEnvironment environment, Optional<Figures> earlier) {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        boolean onlyJson = options.format() == OutputFormat.JSON;
        JsonObject figures = figures(result, environment);
        if (!onlyJson) {
            Printer printer = new Printer(OutputFormat.TABLE, true, options.theme(), System.out::println);
            printer.note(environment.line());
            printer.print(LoadReport.times(List.of(LoadReport.row("acknowledged", result.rate(), result.micros()))));
            printer.note(summary(result));
            earlier.ifPresent(before -> new Figures(figures).compare(printer, before));
        }
        if (csv) {
            csv(figures).forEach(System.out::println);
        }
        if (json || onlyJson) {
            System.out.println(new Gson().toJson(figures));
        }
    }

    private String summary(FailoverBench.Result result) {
        return String.format(
                Locale.ROOT,
                "%d x %s at %d/s: median gap %d ms, worst %d ms, longest of the whole run %d ms; acknowledged %d, lost %d,"
                        + " doubled %d, out of order %d, held back %d, errors %d",
                result.rounds().size(),
                fault.name().toLowerCase(Locale.ROOT),
                rate,
                result.gapMs(MEDIAN),
                result.gapMs(WORST),
                result.longestGapMs(),
                result.acknowledged(),
                result.lost(),
                result.doubled(),
                result.outOfOrder(),
                result.heldBack(),
                result.errors());
    }

    private JsonObject figures(FailoverBench.Result result, BenchEnvironment environment) {
        JsonObject figures = new JsonObject();
        figures.addProperty("workload", "failover");
        figures.addProperty("fault", fault.name().toLowerCase(Locale.ROOT));
        figures.addProperty("kills", kills);
        figures.addProperty("size", size);
        figures.addProperty("target_rate", rate);
        figures.addProperty("warmup_s", warmUp.toMillis() / 1_000.0);
        figures.addProperty("rate", Math.round(result.rate()));
        Figures.add(figures, "", result.micros());
        JsonArray gaps = new JsonArray();
        JsonArray disk = new JsonArray();
        result.rounds().forEach(round -> {
            gaps.add(round.gapMs());
            disk.add(round.diskMs());
        });
        figures.add("gaps_ms", gaps);
        figures.add("disk_ms", disk);
        figures.addProperty("median_gap_ms", result.gapMs(MEDIAN));
        figures.addProperty("max_gap_ms", result.gapMs(WORST));
        figures.addProperty("longest_gap_ms", result.longestGapMs());
        figures.addProperty("acknowledged", result.acknowledged());
        figures.addProperty("delivered", result.delivered());
        figures.addProperty("lost", result.lost());
        figures.addProperty("doubled", result.doubled());
        figures.addProperty("out_of_order", result.outOfOrder());
        figures.addProperty("held_back", result.heldBack());
        figures.addProperty("errors", result.errors());
        figures.addProperty("good", result.good());
        JsonArray seconds = new JsonArray();
        result.perSecond().forEach(seconds::add);
        figures.add("per_second", seconds);
        Figures.addEnvironment(figures, environment);
        return figures;
    }

    /** Returns a header line and a value line. An array becomes one field of space-separated values. */
    static List<String> csv(JsonObject figures) {
        String values = figures.asMap().values().stream()
                .map(value -> value.isJsonArray()
                        ? value.getAsJsonArray().asList().stream()
                                .map(JsonElement::getAsString)
                                .collect(Collectors.joining(" "))
                        : value.getAsString())
                .collect(Collectors.joining(","));
        return List.of(String.join(",", figures.keySet()), values);
    }
}
