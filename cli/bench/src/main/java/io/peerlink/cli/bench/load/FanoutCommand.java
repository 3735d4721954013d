package io.peerlink.cli.bench.load;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code peerlink bench fanout}. */
@Command(
        name = "fanout",
        header = "Measure delivery throughput to a group.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. One sender writes to a group whose",
            "members acknowledge every message during the run. A delivery is one message to one member."
        })
public final class FanoutCommand extends LoadCommand {
    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "10",
            description = "connected members besides the sender (default: ${DEFAULT-VALUE})")
    private int members;

    @Option(
            names = "--away",
            paramLabel = "N",
            defaultValue = "0",
            description = "additional members that stay offline (default: ${DEFAULT-VALUE})")
    private int away;

    FanoutCommand() {
        super(Workload.Shape.FANOUT, 1_000);
    }

    @Override
    int receivers(int sending) {
        if (sending != 1) {
            throw new CliException(ExitCode.USAGE, "USAGE", "bench fanout uses one sender; omit --senders", "");
        }
        return members;
    }

    @Override
    int away() {
        return away;
    }
}
