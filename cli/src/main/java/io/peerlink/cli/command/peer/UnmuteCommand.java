package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ChatEvents;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink unmute}. */
@Command(name = "unmute", header = "End a conversation's mute.")
public final class UnmuteCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PEER|GROUP", description = "a name, '#GROUP', or a pair such as alice~bob")
    private String name = "";

    @Override
    public Integer call() throws Exception {
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            String conversation = ConversationName.unresolved(name);
            task.await(task.client().chat().unmute(conversation));
            task.printer().print(ChatEvents.unmuted(conversation));
        });
    }
}
