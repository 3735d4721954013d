package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ResultTables;
import io.peerlink.client.MessageId;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink trace}. */
@Command(
        name = "trace",
        header = "Show a message's log position and its timeline for each recipient.",
        description = "Available to the sender, the recipients and operators. Times are from the cluster's clock.")
public final class TraceCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "ID|PEER|GROUP",
            description = "a message id as printed by send --output json, or a name for its newest message")
    private String id = "";

    @Override
    public Integer call() throws Exception {
        return OperatorTask.runEither(
                Objects.requireNonNull(spec),
                operator -> operator.printer()
                        .print(ResultTables.trace(
                                operator.inspection().status(OperatorTask.message(id), false),
                                operator.printer().format())),
                task -> {
                    MessageId message = task.await(ConversationName.resolveMessage(task.client(), id));
                    task.printer()
                            .print(ResultTables.trace(
                                    task.await(task.client().status(message)),
                                    task.printer().format()));
                });
    }
}
