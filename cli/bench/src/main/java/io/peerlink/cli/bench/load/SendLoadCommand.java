package io.peerlink.cli.bench.load;

import picocli.CommandLine.Command;

/** {@code peerlink bench send}. */
@Command(
        name = "send",
        header = "Measure the throughput of acknowledged sends.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. Each sender has one receiver, which",
            "reads its messages after the run. Exits with 1 if a send failed or an acknowledged message was lost or",
            "duplicated."
        })
public final class SendLoadCommand extends LoadCommand {
    SendLoadCommand() {
        super(Workload.Shape.SEND, 1_000);
    }
}
