package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.Printer;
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
        return OperatorTask.runEither(
                Objects.requireNonNull(spec),
                operator -> {
                    String whose = OperatorTask.requirePeer(peer);
                    print(operator.printer(), operator.inspection().pending(whose), whose);
                },
                task -> print(
                        task.printer(),
                        task.await(task.client().pending(Optional.ofNullable(peer))),
                        peer == null ? task.client().name() : peer));
    }

    private static void print(Printer printer, PendingMessages pending, String whose) {
        printer.note(pending.count() + (pending.more() ? " or more" : "") + " waiting for " + whose);
        printer.print(ResultTables.pending(pending, printer.format()));
        if (pending.more() || pending.count() > pending.oldest().size()) {
            System.err.println("hint: only the oldest " + pending.oldest().size() + " are listed");
        }
    }
}
