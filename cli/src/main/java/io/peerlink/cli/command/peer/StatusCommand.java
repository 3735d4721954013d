package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ResultTables;
import io.peerlink.client.MessageId;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink status}. */
@Command(
        name = "status",
        header = "Show a message's delivery status for each recipient.",
        description = {
            "Message ids look like bob/17 or alice~bob/17 for a direct conversation, and team/5 or '#team/5' for a",
            "group."
        })
public final class StatusCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "ID|PEER|GROUP",
            description = "a message id as printed by send --output json, or a name for its newest message")
    private String id = "";

    @Option(names = "--lacking", description = "show only recipients that have not acknowledged the message")
    private boolean lacking;

    @Override
    public Integer call() throws Exception {
        return OperatorTask.runEither(
                Objects.requireNonNull(spec),
                operator -> operator.printer()
                        .print(ResultTables.status(operator.inspection().status(OperatorTask.message(id), lacking))),
                task -> {
                    MessageId message = task.await(ConversationName.resolveMessage(task.client(), id));
                    var answer = lacking
                            ? task.client().whoLacks(message)
                            : task.client().status(message);
                    task.printer().print(ResultTables.status(task.await(answer)));
                });
    }
}
