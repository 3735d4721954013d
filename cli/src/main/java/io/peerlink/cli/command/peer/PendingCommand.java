package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.ResultTables;
import io.peerlink.client.PendingMessages;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink pending}. */
@Command(name = "pending", header = "List unacknowledged messages: your inbox, or those you sent to a peer.")
public final class PendingCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "PEER", description = "the recipient (default: yourself)")
    private @Nullable String peer;

    @Override
    public Integer call() throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            PendingMessages pending = task.await(task.client().pending(Optional.ofNullable(peer)));
            String whose = peer == null ? task.client().name() : peer;
            task.printer().note(pending.count() + (pending.more() ? " or more" : "") + " waiting for " + whose);
            task.printer().print(ResultTables.pending(pending, task.printer().format()));
            if (pending.more() || pending.count() > pending.oldest().size()) {
                System.err.println("hint: only the oldest " + pending.oldest().size() + " are listed");
            }
        });
    }
}
