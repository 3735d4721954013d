package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.connect.History;
import io.peerlink.cli.output.ResultTables;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink history}. */
@Command(name = "history", header = "Show the latest messages of a conversation, oldest first.")
public final class HistoryCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PEER|GROUP", description = "a name, '#GROUP', or a pair such as alice~bob")
    private String name = "";

    @Option(names = "--before", paramLabel = "SEQUENCE", description = "only messages below this sequence")
    private long before;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            defaultValue = "20",
            description = "at most N messages (default: ${DEFAULT-VALUE})")
    private int limit;

    @Override
    public Integer call() throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), PeerTask.opening(true), task -> {
            String conversation = task.await(ConversationName.resolve(task.client(), name));
            var page = task.await(History.latest(task.client(), conversation, before, limit));
            task.printer().print(ResultTables.history(page, task.printer().format()));
        });
    }
}
