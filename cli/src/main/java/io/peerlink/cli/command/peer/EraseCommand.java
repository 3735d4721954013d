package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OutputEvent;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink erase}. */
@Command(
        name = "erase",
        header = "Erase your own peer permanently.",
        description = {
            "Deletes your credentials, profile, memberships and direct conversations, and retracts everything that you",
            "sent. The name stays reserved. Run peerlink export first to keep a copy."
        })
public final class EraseCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--confirm", paramLabel = "NAME", required = true, description = "your own name")
    private String confirm = "";

    @Override
    public Integer call() throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            task.await(task.client().erase(confirm));
            task.printer()
                    .print(new OutputEvent.Changed(
                            EventType.ERASED, task.client().name(), ""));
        });
    }
}
