package io.peerlink.cli.bench.load;

import picocli.CommandLine.Command;

/** {@code peerlink bench deliver}. */
@Command(
        name = "deliver",
        header = "Measure end-to-end delivery latency and throughput.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. Each sender has one receiver, which",
            "acknowledges every message during the run. Latency is measured from the send or, with a fixed --rate,",
            "from its scheduled time."
        })
public final class DeliverCommand extends LoadCommand {
    DeliverCommand() {
        super(Workload.Shape.DELIVER, 1_000);
    }
}
