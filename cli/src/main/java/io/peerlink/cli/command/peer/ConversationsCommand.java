package io.peerlink.cli.command.peer;

import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.ChatTables;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code peerlink conversations}. */
@Command(name = "conversations", header = "List your conversations with their unread counts, most recent first.")
public final class ConversationsCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final ListOptions list = new ListOptions();

    @Override
    public Integer call() throws Exception {
        return PeerTask.run(
                Objects.requireNonNull(spec),
                PeerTask.opening(true),
                task -> task.print(
                        list,
                        task.client().chat()::conversations,
                        page -> ChatTables.conversations(page, task.printer().format())));
    }
}
