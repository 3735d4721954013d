package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.BenchEnvironment;
import io.peerlink.cli.bench.support.NamedServers;
import io.peerlink.cli.bench.support.SyncLatency;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.RouterTrust;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a benchmark on {@code --servers} or on a temporary cluster, and prints its {@link Measurement}. */
abstract class MeasurementCommand implements Callable<Integer> {
    @Option(names = "--duration", paramLabel = "TIME", description = "measurement time (default: 20s)")
    Duration duration = Duration.ofSeconds(20);

    @Option(names = "--warmup", paramLabel = "TIME", description = "warm-up before the measurement (default: 10s)")
    Duration warmUp = Duration.ofSeconds(10);

    @Option(names = "--no-progress", description = "do not show progress on standard error")
    private boolean quiet;

    @Option(names = "--json", description = "print the results as a JSON object on the last line")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    /** Checks the options before a cluster starts. */
    abstract void validate();

    abstract Measurement measure(BenchPeers peers, Consumer<String> progress) throws InterruptedException;

    static void requireRange(String option, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(option + " must be " + min + " to " + max);
        }
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        if (duration.toMillis() < 100) {
            throw new IllegalArgumentException("--duration must be at least 100ms");
        }
        validate();
        CommandSpec command = Objects.requireNonNull(spec);
        CommonOptions options = CommonOptions.of(command);
        Optional<List<String>> given = NamedServers.in(command);
        if (given.isPresent()) {
            return run(command, given.get(), options.trust(), Optional.empty());
        }
        try (BenchCluster cluster = new BenchCluster("", false, options.asksForTls())) {
            SyncLatency sync = SyncLatency.measure(cluster.directory());
            cluster.start(BenchPeers.TIMEOUT);
            int code = run(command, cluster.routers().servers(), cluster.trust(), Optional.of(sync));
            if (code == ExitCode.OK.number()) {
                cluster.markSuccessful();
            }
            return code;
        }
    }

    private int run(CommandSpec command, List<String> servers, RouterTrust trust, Optional<SyncLatency> sync)
            throws InterruptedException {
        CommonOptions options = CommonOptions.of(command);
        BenchEnvironment environment =
                BenchEnvironment.here(command.root().version()[0], !trust.equals(RouterTrust.plainText()), sync);
        Measurement result = measure(new BenchPeers(servers, trust), quiet ? line -> {} : System.err::println);
        boolean onlyJson = options.format() == OutputFormat.JSON;
        if (!onlyJson) {
            Printer printer = new Printer(OutputFormat.TABLE, true, options.theme(), System.out::println);
            printer.note(environment.line());
            result.print(printer);
        }
        if (json || onlyJson) {
            System.out.println(result.json(environment));
        }
        return (result.isGood() ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
