package io.peerlink.cli.bench.load;

import picocli.CommandLine.Option;

/** The options of a benchmark that runs a {@link WindowedLoad}. */
abstract class WindowedLoadCommand extends MeasurementCommand {
    @Option(names = "--in-flight", paramLabel = "N", description = "most outstanding messages (default: 1000)")
    private int inFlight = 1_000;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "messages per second in total (default: as fast as possible)")
    private int rate;

    @Option(names = "--size", paramLabel = "BYTES", description = "body size (default: 100)")
    private int size = 100;

    @Override
    void validate() {
        requireRange("--in-flight", inFlight, 1, LoadBench.UNSETTLED_MAX);
        requireRange("--rate", rate, 0, 10_000_000);
        requireRange("--size", size, LoadBody.BYTES, 1 << 18);
    }

    final WindowedLoad.Plan plan() {
        return new WindowedLoad.Plan(inFlight, rate, size, warmUp, duration);
    }
}
