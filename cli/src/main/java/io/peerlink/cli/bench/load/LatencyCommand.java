package io.peerlink.cli.bench.load;

import picocli.CommandLine.Command;

/** {@code peerlink bench latency}. */
@Command(
        name = "latency",
        header = "How long a send takes until it is acknowledged.",
        description = "As bench send, with one send in flight for each sender, or at a fixed --rate.")
public final class LatencyCommand extends LoadCommand {
    LatencyCommand() {
        super(Workload.Shape.LATENCY, 1);
    }
}
