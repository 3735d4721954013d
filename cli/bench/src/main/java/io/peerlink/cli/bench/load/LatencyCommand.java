package io.peerlink.cli.bench.load;

import picocli.CommandLine.Command;

/** {@code peerlink bench latency}. */
@Command(
        name = "latency",
        header = "Measure the latency from send to acknowledgement.",
        description = "Like bench send, but with one send in flight per sender, or at a fixed --rate.")
public final class LatencyCommand extends LoadCommand {
    LatencyCommand() {
        super(Workload.Shape.LATENCY, 1);
    }
}
