package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.ResultTables;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink block}. */
@Command(
        name = "block",
        header = "Block and unblock peers.",
        description = {
            "Direct messages and invitations from a blocked peer are rejected as if your name did not exist. Group",
            "messages are not blocked; leave shared groups to stop them."
        })
public final class BlockCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "block needs a command: add, remove or ls");
    }

    @Command(header = "Block a peer's direct messages and invitations.")
    int add(@Parameters(paramLabel = "PEER") String peer) throws Exception {
        return PeerTask.run(spec(), task -> {
            task.await(task.client().block(peer));
            task.printer().print(new OutputEvent.Changed(EventType.BLOCKED, peer.toLowerCase(Locale.ROOT), ""));
        });
    }

    @Command(header = "Unblock a peer.")
    int remove(@Parameters(paramLabel = "PEER") String peer) throws Exception {
        return PeerTask.run(spec(), task -> {
            task.await(task.client().unblock(peer));
            task.printer().print(new OutputEvent.Changed(EventType.UNBLOCKED, peer.toLowerCase(Locale.ROOT), ""));
        });
    }

    @Command(name = "ls", header = "List the peers you have blocked.")
    int list() throws Exception {
        return PeerTask.run(spec(), task -> {
            task.printer().print(ResultTables.blocked(task.await(task.client().blocked())));
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
