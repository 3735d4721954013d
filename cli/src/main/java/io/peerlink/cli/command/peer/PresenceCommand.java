package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.ChatTables;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink presence}. */
@Command(
        name = "presence",
        header = "Show whether peers are online.",
        description =
                "UNKNOWN means that the peer has not connected to this leader, hides its presence, blocks you or does not exist.")
public final class PresenceCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "PEER", description = "up to 1000 names")
    private List<String> peers = List.of();

    @Override
    public Integer call() throws Exception {
        return OperatorTask.runEither(
                Objects.requireNonNull(spec),
                operator -> operator.printer()
                        .print(ChatTables.presence(peers.stream()
                                .map(operator.inspection()::presence)
                                .toList())),
                task -> task.printer()
                        .print(ChatTables.presence(
                                task.await(task.client().chat().presence(peers)))));
    }
}
