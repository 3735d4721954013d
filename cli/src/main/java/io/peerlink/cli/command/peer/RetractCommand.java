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

/** {@code peerlink retract}. */
@Command(
        name = "retract",
        header = "Cancel a message and remove its content from the history.",
        description = {
            "Prints each recipient's state, and notifies the participants. The sender, and an owner or admin of the group,",
            "can retract a message. Copies that recipients have made are not affected.",
            "In a managed group, the issuer's back end and an operator can retract any message."
        })
public final class RetractCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "ID", description = "a message id, such as bob/17 or team/5")
    private String id = "";

    @Override
    public Integer call() throws Exception {
        MessageId message = ConversationName.exactMessage(id);
        return OperatorTask.runEither(
                Objects.requireNonNull(spec),
                operator -> operator.printer()
                        .print(ResultTables.status(operator.governance().retract(message))),
                task -> task.printer()
                        .print(ResultTables.status(task.await(task.client().retract(message)))));
    }
}
