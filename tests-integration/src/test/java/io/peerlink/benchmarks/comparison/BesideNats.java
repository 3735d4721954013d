package io.peerlink.benchmarks.comparison;

import com.google.gson.JsonObject;
import io.peerlink.benchmarks.contention.Bench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the same loads on PeerLink and on its rivals. In each round every contender gets a new cluster and has the machine to itself. The
 * order reverses between rounds, so that a drift in the machine's speed affects all contenders alike.
 */
@Command(
        name = "beside-nats",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Compares this checkout with NATS JetStream and with other PeerLink distributions, three servers each.",
            "Needs nats-server 2.15 or newer on the PATH. Run nothing else on the machine."
        })
public final class BesideNats implements Callable<Integer> {
    private static final int SENDS_AROUND_KILL = 200;

    enum Nats {
        SYNCED,
        UNSYNCED,
        NONE
    }

    @Option(
            names = "--nats",
            split = ",",
            description = "${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}",
            defaultValue = "SYNCED,UNSYNCED")
    private List<Nats> nats = List.of();

    @Option(
            names = "--peerlink",
            paramLabel = "NAME=DIR",
            description = "another distribution, such as a release; repeatable")
    private Map<String, Path> distributions = new LinkedHashMap<>();

    @Option(names = "--rows", split = ",", description = "${COMPLETION-CANDIDATES}; default: all")
    private Set<Row> rows = EnumSet.allOf(Row.class);

    @Option(names = "--rounds", description = "default: ${DEFAULT-VALUE}", defaultValue = "3")
    private int rounds;

    @Option(
            names = "--seconds",
            description = "for which a row is measured; default: ${DEFAULT-VALUE}",
            defaultValue = "8")
    private int seconds;

    @Option(
            names = "--warmup",
            description = "seconds of a row's load before that; default: ${DEFAULT-VALUE}",
            defaultValue = "4")
    private int warmUp;

    @Option(
            names = "--before",
            description =
                    "seconds of load for the routers' JIT compiler before the first warm row; default: ${DEFAULT-VALUE}",
            defaultValue = "30")
    private int before;

    @Option(names = "--chart", paramLabel = "FILE", description = "writes a bar chart as SVG")
    private @Nullable Path chart;

    public static void main(String[] arguments) {
        run(new BesideNats(), arguments);
    }

    /** Runs a command, and kills the servers that it has started when this process exits. */
    static void run(Callable<Integer> command, String[] arguments) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly),
                        "kill-servers"));
        System.exit(new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, Contender.Factory> contenders = contenders();
        List<String> order = new ArrayList<>(contenders.keySet());
        Results results = new Results(order);
        for (int round = 1; round <= rounds; round++) {
            for (String name : order) {
                System.err.printf("round %d, %s%n", round, name);
                for (boolean trims : List.of(false, true)) {
                    measure(name, Objects.requireNonNull(contenders.get(name)), trims, results);
                }
            }
            Collections.reverse(order);
        }
        System.out.print(results.table());
        if (chart != null) {
            Files.writeString(chart, BarChart.of(results));
        }
        return 0;
    }

    private Map<String, Contender.Factory> contenders() {
        Map<String, Contender.Factory> all = new LinkedHashMap<>();
        all.put("PeerLink", (directory, trims) -> new PeerLinkCluster(PeerLinkCluster.CHECKOUT, directory, trims));
        if (nats.contains(Nats.SYNCED)) {
            all.put("NATS, synced", (directory, trims) -> new NatsCluster(directory, true, trims));
        }
        if (nats.contains(Nats.UNSYNCED)) {
            all.put("NATS, not synced", (directory, trims) -> new NatsCluster(directory, false, trims));
        }
        distributions.forEach((name, home) ->
                all.put(name, (directory, trims) -> new PeerLinkCluster(home.toAbsolutePath(), directory, trims)));
        return all;
    }

    /** Runs the rows with or without trimming on a new cluster. */
    private void measure(String name, Contender.Factory factory, boolean trims, Results results)
            throws IOException, InterruptedException {
        List<Row> selected =
                rows.stream().filter(row -> row.trims() == trims).sorted().toList();
        if (selected.isEmpty()) {
            return;
        }
        try (Contender contender = factory.create(Files.createTempDirectory("peerlink-beside-"), trims)) {
            StealTime steal = new StealTime();
            measure(contender, selected, (row, sample) -> {
                System.err.printf(
                        "  %-42s %12s %-11s steal time %d%%%n",
                        row.title, row.format(sample.figure()), sample.mode(), steal.percent());
                results.add(row, name, sample);
            });
        }
    }

    private void measure(Contender contender, List<Row> selected, BiConsumer<Row, Results.Sample> result)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        contender.start();
        contender.send();
        double startSeconds = (System.nanoTime() - begun) / 1e9;
        boolean warm = !(contender instanceof PeerLinkCluster);
        for (Row row : selected) {
            if (row.compareTo(Row.COLD) > 0 && !warm) {
                warmUp(contender);
                warm = true;
            }
            switch (row) {
                case START -> result.accept(row, new Results.Sample("", startSeconds));
                case FAILOVER -> result.accept(row, new Results.Sample("", failoverGapSeconds(contender)));
                default -> {
                    for (var mode : contender.modes(row.load()).entrySet()) {
                        double figure =
                                run(contender, mode.getValue(), row.warmUpSeconds(warmUp), row.seconds(seconds));
                        result.accept(row, new Results.Sample(mode.getKey(), figure));
                    }
                }
            }
        }
    }

    /** Runs two loads, because many small log entries and few large ones exercise different code. */
    private void warmUp(Contender contender) throws IOException, InterruptedException {
        if (before >= 2) {
            run(contender, Row.DELIVERED.load(), 0, before / 2);
            run(contender, Row.CONNECTIONS.load(), 0, before / 2);
        }
    }

    private static double run(Contender contender, Load load, int warmUpSeconds, int seconds)
            throws IOException, InterruptedException {
        JsonObject report = Bench.figures(contender.generator(load, warmUpSeconds, seconds));
        if (report.get("errors").getAsLong() > 0) {
            System.err.printf("  %s sends of the next row failed and are not counted%n", report.get("errors"));
        }
        return load.resultOf(report);
    }

    /**
     * The longest wait for an acknowledgement, with one send at a time. If NATS does not recover, its gap is the time until the client gave
     * up, and the comparison continues. If PeerLink does not recover, the comparison fails.
     */
    private static double failoverGapSeconds(Contender contender) throws InterruptedException {
        for (int i = 0; i < SENDS_AROUND_KILL; i++) {
            contender.send();
        }
        contender.leader().destroyForcibly();
        long longest = 0;
        for (int i = 0; i < SENDS_AROUND_KILL; i++) {
            long begun = System.nanoTime();
            try {
                contender.send();
            } catch (NatsCluster.UnavailableException e) {
                System.err.printf("  %s, so the next row is a lower bound%n", e.getMessage());
                return (System.nanoTime() - begun) / 1e9;
            }
            longest = Math.max(longest, System.nanoTime() - begun);
        }
        return longest / 1e9;
    }
}
