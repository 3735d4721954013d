package io.peerlink.cli.bench.support;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The option that simulates a network between the routers of a benchmark's own cluster. */
public final class RoundTripOption {
    private static final Duration MAX = Duration.ofSeconds(1);

    @Option(
            names = "--round-trip",
            paramLabel = "TIME",
            defaultValue = "0s",
            description = "round-trip time between any two routers, up to 1s; clients have no delay (default: none)")
    private Duration roundTrip = Duration.ZERO;

    /** Validates the option. {@code ownCluster} is false if the benchmark uses existing routers. */
    public void check(boolean ownCluster) {
        if (roundTrip.isNegative() || roundTrip.compareTo(MAX) > 0) {
            throw new CliException(ExitCode.USAGE, "USAGE", "--round-trip must be 0s to 1s", "");
        }
        if (!ownCluster && !roundTrip.isZero()) {
            throw new CliException(
                    ExitCode.USAGE, "USAGE", "--round-trip needs the benchmark's own cluster", "omit --servers");
        }
    }

    /** Call it before the routers start. */
    public void applyTo(BenchCluster cluster) throws IOException {
        cluster.separate((from, to) -> roundTrip);
    }
}
