package io.peerlink.cli.bench;

import io.peerlink.cli.bench.fault.FailoverCommand;
import io.peerlink.cli.bench.fault.RecoveryCommand;
import io.peerlink.cli.bench.load.ConversationsBenchCommand;
import io.peerlink.cli.bench.load.DeliverCommand;
import io.peerlink.cli.bench.load.FanoutCommand;
import io.peerlink.cli.bench.load.LatencyCommand;
import io.peerlink.cli.bench.load.MeshCommand;
import io.peerlink.cli.bench.load.QueueBenchCommand;
import io.peerlink.cli.bench.load.ScatterCommand;
import io.peerlink.cli.bench.load.SendLoadCommand;
import io.peerlink.cli.bench.online.OnlineCommand;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code peerlink bench}. */
@Command(
        name = "bench",
        header = "Benchmark a cluster.",
        subcommands = {
            SendLoadCommand.class,
            LatencyCommand.class,
            DeliverCommand.class,
            FanoutCommand.class,
            MeshCommand.class,
            ScatterCommand.class,
            QueueBenchCommand.class,
            ConversationsBenchCommand.class,
            OnlineCommand.class,
            FailoverCommand.class,
            RecoveryCommand.class
        })
public final class BenchCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(),
                "bench needs a command: send, latency, deliver, fanout, mesh, scatter, queue, conversations, online,"
                        + " failover or recovery");
    }
}
