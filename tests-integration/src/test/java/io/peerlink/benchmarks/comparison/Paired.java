package io.peerlink.benchmarks.comparison;

import io.peerlink.cli.local.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs the same loads on two builds at the same time, so that a change in the machine's speed affects both alike. The clusters compete for
 * the cores, so only the ratios are meaningful.
 */
@Command(
        name = "paired",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        description = {
            "Compares two PeerLink distributions that run at the same time, with three routers and a load generator each.",
            "Prints the costs per message, without the JIT compilers. Needs Linux. Run nothing else on the machine."
        })
public final class Paired implements Callable<Integer> {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** A generator that reports a latency runs this much longer than the measurement, because the other one may start later. */
    private static final int OVERLAP_SECONDS = 12;

    @Parameters(paramLabel = "BASELINE", description = "the directory of a distribution, such as a release")
    private Path baseline = Path.of("");

    @Option(names = "--candidate", paramLabel = "DIR", description = "the distribution to compare with it")
    private Path candidate = PeerLinkCluster.CHECKOUT;

    @Option(names = "--rows", split = ",", description = "${COMPLETION-CANDIDATES}, except START and FAILOVER")
    private List<Row> rows = List.of(Row.LONE, Row.WARM, Row.LARGE, Row.MESH, Row.SCATTER);

    @Option(names = "--rounds", description = "each round has new clusters")
    private int rounds = 3;

    @Option(names = "--seconds", description = "for which a row is measured")
    private int seconds = 20;

    @Option(names = "--warmup", description = "seconds of a row's load before that")
    private int warmUp = 40;

    /** The figures of all rounds, by row and quantity. */
    private final Map<String, List<Pair>> results = new LinkedHashMap<>();

    private record Pair(double candidate, double baseline) {
        double ratio() {
            return candidate / baseline;
        }
    }

    public static void main(String[] arguments) {
        BesideNats.run(new Paired(), arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rows.contains(Row.START) || rows.contains(Row.FAILOVER)) {
            System.err.println("error: START and FAILOVER have no load; measure them with beside-nats");
            return CommandLine.ExitCode.USAGE;
        }
        for (int round = 1; round <= rounds; round++) {
            System.err.printf("round %d%n", round);
            for (boolean trims : List.of(false, true)) {
                measure(
                        rows.stream()
                                .filter(row -> row.trims() == trims)
                                .sorted()
                                .toList(),
                        trims);
            }
        }
        System.out.println(
                "| Load | Quantity | Candidate | Baseline | Ratio | Ratio in each round |\n|---|---|---|---|---|---|");
        results.forEach((name, pairs) -> System.out.printf(
                Locale.ROOT,
                "| %s | %,.2f | %,.2f | %.2f | %s |%n",
                name,
                Results.median(pairs.stream().map(Pair::candidate).toList()),
                Results.median(pairs.stream().map(Pair::baseline).toList()),
                Results.median(pairs.stream().map(Pair::ratio).toList()),
                pairs.stream()
                        .map(pair -> String.format(Locale.ROOT, "%.2f", pair.ratio()))
                        .collect(Collectors.joining("; "))));
        return 0;
    }

    private void measure(List<Row> selected, boolean trims) throws IOException, InterruptedException {
        if (selected.isEmpty()) {
            return;
        }
        try (PeerLinkCluster first = cluster(candidate, trims);
                PeerLinkCluster second = cluster(baseline, trims)) {
            first.start();
            second.start();
            first.send();
            second.send();
            for (Row row : selected) {
                measure(row, first, second);
            }
        }
    }

    private static PeerLinkCluster cluster(Path distribution, boolean trims) throws IOException {
        return new PeerLinkCluster(distribution.toAbsolutePath(), Files.createTempDirectory("peerlink-paired-"), trims);
    }

    private void measure(Row row, PeerLinkCluster first, PeerLinkCluster second)
            throws IOException, InterruptedException {
        int before = row.warmUpSeconds(warmUp);
        int length = row.seconds(seconds);
        int generated = length + (row.higherIsBetter() ? (int) START_LIMIT.toSeconds() : OVERLAP_SECONDS);
        try (RunningLoad own = new RunningLoad(first, row.load(), before, generated);
                RunningLoad other = new RunningLoad(second, row.load(), before, generated)) {
            if (!Polling.atMost(START_LIMIT, POLL_INTERVAL, () -> own.hasBegun() && other.hasBegun())) {
                throw new IllegalStateException("a load did not begin within " + START_LIMIT);
            }
            TimeUnit.SECONDS.sleep(before);
            RunningLoad.Sample ownStart = own.sample();
            RunningLoad.Sample otherStart = other.sample();
            TimeUnit.SECONDS.sleep(length);
            RunningLoad.Sample ownEnd = own.sample();
            RunningLoad.Sample otherEnd = other.sample();
            Map<String, Double> others = other.figures(otherStart, otherEnd);
            own.figures(ownStart, ownEnd)
                    .forEach((quantity, figure) ->
                            add(row, quantity, new Pair(figure, Objects.requireNonNull(others.get(quantity)))));
        }
    }

    private void add(Row row, String quantity, Pair pair) {
        System.err.printf(
                Locale.ROOT,
                "  %-12s %-28s %,12.2f %,12.2f %6.2f%n",
                row,
                quantity,
                pair.candidate(),
                pair.baseline(),
                pair.ratio());
        results.computeIfAbsent(row.title + " | " + quantity, any -> new ArrayList<>())
                .add(pair);
    }
}
