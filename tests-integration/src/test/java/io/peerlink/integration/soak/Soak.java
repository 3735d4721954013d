package io.peerlink.integration.soak;

import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.torture.plant.Rules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of the soak test. It exits with 0 if no router grew beyond what is kept for good. */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Creates and ends everything again and again, and checks that the routers stay the same size.")
public final class Soak implements Callable<Integer> {
    /** The warm-up is a fifth of the run, and must be longer than the retentions. */
    private static final int MINUTES_MIN = 10;

    @Option(names = "--minutes", description = "how long the load runs (default 45, at least " + MINUTES_MIN + ")")
    private int minutes = 45;

    @Option(names = "--pace-ms", description = "time between two rounds of the scenarios (default 4000)")
    private int paceMs = 4_000;

    @Option(names = "--transfers", description = "how often the leadership moves (default 14, at most once per sample)")
    private int transfers = 14;

    @Option(names = "--plant", description = "plants a leak, so that the run must fail")
    private boolean plant;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Soak()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (minutes < MINUTES_MIN || paceMs < 1 || transfers < 0) {
            System.err.println(
                    "--minutes must be at least " + MINUTES_MIN + ", --pace-ms at least 1, and --transfers at least 0");
            return CommandLine.ExitCode.USAGE;
        }
        Path files = Files.createTempDirectory(Distribution.checkout().resolve("tests-integration/target"), "soak-");
        System.out.println("logs, samples and class histograms: " + files);
        SoakRun.Plan plan = new SoakRun.Plan(
                files,
                Duration.ofMinutes(minutes),
                Duration.ofMillis(paceMs),
                transfers,
                plant ? Optional.of(Rules.script("soak/leak.btm")) : Optional.empty());
        return new SoakRun(plan, System.out).run() ? 0 : 1;
    }
}
