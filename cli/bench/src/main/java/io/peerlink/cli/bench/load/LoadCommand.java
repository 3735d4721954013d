package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.bench.support.NamedServers;
import io.peerlink.cli.bench.support.RoundTripOption;
import io.peerlink.cli.bench.support.SyncLatency;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.client.RouterTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and the run logic that the load benchmarks share. */
abstract class LoadCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int SESSIONS_MAX = 10_000;
    private static final int AWAY_MAX = 100_000;
    private static final int RATE_MAX = 1_000_000;

    @Option(
            names = "--senders",
            paramLabel = "N",
            defaultValue = "1",
            description = "number of sending sessions (default: ${DEFAULT-VALUE})")
    private int senders;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "0",
            description = "additional idle peers (default: ${DEFAULT-VALUE})")
    private int clients;

    @Option(
            names = "--own-connections",
            description = "give each client a dedicated connection (default: up to 50 share one)")
    private boolean ownConnections;

    @Option(
            names = "--via",
            paramLabel = "ROUTE",
            defaultValue = "direct",
            description = "direct: gRPC to the leader; relay: gRPC only to a follower; http, websocket: each sender"
                    + " has its own connection to the leader's web port, and receivers use gRPC (default: direct)")
    private Via via = Via.DIRECT;

    @Option(
            names = "--web-servers",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "web addresses of the routers in --servers, in the same order (for --via http or websocket)")
    private @Nullable List<String> webServers;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description =
                    "sends in flight per sender (default: 1 for latency, otherwise 1000; always 1 with --via http)")
    private @Nullable Integer inFlight;

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            defaultValue = "100",
            description = "body size (default: ${DEFAULT-VALUE})")
    private int size;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "0",
            description = "total sends per second; 0 means limited only by --in-flight (default: 0)")
    private int rate;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "20s",
            description = "measurement time (default: ${DEFAULT-VALUE})")
    private Duration duration = Duration.ofSeconds(20);

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "warm-up before the measurement (default: ${DEFAULT-VALUE})")
    private Duration warmUp = Duration.ofSeconds(10);

    @Option(names = "--json", description = "print the results as a JSON object on the last line")
    private boolean json;

    @Option(names = "--csv", description = "print the results as CSV (header and values) on the last two lines")
    private boolean csv;

    @Option(names = "--no-progress", description = "do not show progress on standard error")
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

    @Mixin
    private RoundTripOption roundTrip = new RoundTripOption();

    @Spec
    private @Nullable CommandSpec spec;

    private final Workload.Shape shape;
    private final int usualInFlight;

    LoadCommand(Workload.Shape shape, int usualInFlight) {
        this.shape = shape;
        this.usualInFlight = usualInFlight;
    }

    /** Returns the number of receiving peers. */
    int receivers(int sending) {
        return sending;
    }

    /** Returns the number of offline group members. */
    int away() {
        return 0;
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        Workload plan = plan();
        Optional<Figures> earlier = Optional.ofNullable(compare).map(Figures::read);
        Optional<LoadPlot> drawing = Optional.ofNullable(plot).map(LoadPlot::new);
        LoadReport report = report(plan);
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        boolean onlyJson = options.format() == OutputFormat.JSON;
        if (!onlyJson) {
            // Always use the table format, because redirected figures also need their column headers.
            report.print(new Printer(OutputFormat.TABLE, true, options.theme(), System.out::println), earlier);
        }
        if (drawing.isPresent()) {
            drawing.get().write(report.picture());
        }
        if (csv) {
            report.figures().csv().forEach(System.out::println);
        }
        if (json || onlyJson) {
            System.out.println(report.figures().json());
        }
        return report.result().good() ? ExitCode.OK.number() : ExitCode.FAILED.number();
    }

    private LoadReport report(Workload plan) throws IOException, InterruptedException {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        Optional<List<String>> given = NamedServers.in(Objects.requireNonNull(spec));
        roundTrip.check(given.isEmpty());
        if (given.isPresent() && via.usesWebPort()) {
            require(webServers != null, "--web-servers", "given with --servers and --via http or websocket");
        } else {
            require(webServers == null, "--web-servers", "omitted without --servers and --via http or websocket");
        }
        if (given.isPresent()) {
            RouterTrust trust = options.trust();
            List<String> web = webServers == null ? List.of() : webServers;
            return run(
                    new LoadBench(given.get(), web, trust, List.of(), plan),
                    plan,
                    environment(trust, Optional.empty()));
        }
        try (BenchCluster cluster = new BenchCluster("", false, options.asksForTls())) {
            BenchEnvironment environment =
                    environment(cluster.trust(), Optional.of(SyncLatency.measure(cluster.directory())));
            if (via.usesWebPort()) {
                cluster.routers().withWeb();
            }
            roundTrip.applyTo(cluster);
            cluster.start(TIMEOUT);
            LoadBench bench = new LoadBench(
                    cluster.routers().servers(),
                    cluster.routers().routers().stream()
                            .map(LocalRouter::webAddress)
                            .toList(),
                    cluster.trust(),
                    cluster.routers().routers(),
                    plan);
            LoadReport report = run(bench, plan, environment);
            if (report.result().good()) {
                cluster.markSuccessful();
            }
            return report;
        }
    }

    private BenchEnvironment environment(RouterTrust trust, Optional<SyncLatency> sync) {
        boolean tls = !trust.equals(RouterTrust.plainText());
        return BenchEnvironment.here(Objects.requireNonNull(spec).root().version()[0], tls, sync);
    }

    private LoadReport run(LoadBench load, Workload plan, BenchEnvironment environment) throws InterruptedException {
        try (LoadBench bench = load;
                LoadProgress progress = LoadProgress.of(!quiet, StandardStreams.stderrIsTerminal(), plan)) {
            return new LoadReport(plan, bench.run(progress), environment);
        }
    }

    private Workload plan() {
        int window = Objects.requireNonNullElse(inFlight, via == Via.HTTP ? 1 : usualInFlight);
        require(via != Via.HTTP || window == 1, "--in-flight", "1 with --via http; use --senders for concurrency");
        require(senders >= 1 && senders <= SESSIONS_MAX, "--senders", "1 to " + SESSIONS_MAX);
        require(clients >= 0 && clients <= SESSIONS_MAX, "--clients", "0 to " + SESSIONS_MAX);
        require(window >= 1 && window <= LoadBench.UNSETTLED_MAX, "--in-flight", "1 to " + LoadBench.UNSETTLED_MAX);
        require(size >= LoadBody.BYTES && size <= 1 << 18, "--size", LoadBody.BYTES + " to " + (1 << 18));
        require(rate >= 0 && rate <= RATE_MAX, "--rate", "0 to " + RATE_MAX);
        require(
                rate == 0 || inFlight == null,
                "--in-flight",
                "omitted with --rate, which sends on schedule regardless of the sends in flight");
        require(!duration.isNegative() && duration.toMillis() >= 100, "--duration", "at least 100ms");
        require(!warmUp.isNegative(), "--warmup", "zero or more");
        int to = receivers(senders);
        require(to >= 1 && to <= SESSIONS_MAX, "--members", "1 to " + SESSIONS_MAX);
        require(away() >= 0 && away() <= AWAY_MAX, "--away", "0 to " + AWAY_MAX);
        return new Workload(
                shape, senders, to, clients, away(), ownConnections, window, size, rate, warmUp, duration, via);
    }

    private static void require(boolean holds, String option, String allowed) {
        if (!holds) {
            throw new CliException(ExitCode.USAGE, "USAGE", option + " must be " + allowed, "");
        }
    }
}
