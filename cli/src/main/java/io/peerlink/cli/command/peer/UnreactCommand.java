package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.output.ChatEvents;
import io.peerlink.client.Chat;
import io.peerlink.client.MessageId;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink unreact}. */
@Command(name = "unreact", header = "Remove your reaction from a message, or everybody's as an admin.")
public final class UnreactCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ID", description = "a message id, such as bob/17 or team/5")
    private String id = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "an emoji or a word of up to 64 bytes")
    private String key = "";

    @Option(names = "--all", description = "remove all peers' reactions with this key; for a group's owners and admins")
    private boolean all;

    @Override
    public Integer call() throws Exception {
        MessageId message = ConversationName.exactMessage(id);
        return PeerTask.run(Objects.requireNonNull(spec), task -> {
            Chat chat = task.client().chat();
            task.await(all ? chat.clearReaction(message, key) : chat.unreact(message, key));
            task.printer().print(ChatEvents.unreacted(message, key));
        });
    }
}
