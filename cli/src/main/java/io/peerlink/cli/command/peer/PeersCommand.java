package io.peerlink.cli.command.peer;

import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.ChatTables;
import io.peerlink.cli.output.OperatorTables;
import io.peerlink.client.Chat;
import io.peerlink.client.Profile;
import io.peerlink.client.admin.Inspection;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink peers}. */
@Command(
        name = "peers",
        header = "Search the directory of peers that have a profile.",
        description = "An operator lists all peers, with their credentials and backlogs.")
public final class PeersCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "the start of a name, or of a word in a display name")
    private String prefix = "";

    @Option(names = "--tag", paramLabel = "TAG", description = "only peers with this tag")
    private String tag = "";

    @Mixin
    private final ListOptions list = new ListOptions();

    @Override
    public Integer call() throws Exception {
        return OperatorTask.runEither(Objects.requireNonNull(spec), this::listAll, task -> {
            Chat chat = task.client().chat();
            task.<Profile>print(
                    list,
                    (cursor, size) -> chat.search(prefix, tag, cursor, size),
                    page -> ChatTables.peers(
                            page,
                            task.await(chat.presence(
                                    page.stream().map(Profile::peer).toList())),
                            task.printer().format()));
        });
    }

    private void listAll(OperatorTask operator) throws InterruptedException {
        if (!tag.isEmpty()) {
            throw OperatorTask.needsPeer("--tag");
        }
        list.<Inspection.ListedPeer>print(
                operator.printer(),
                (cursor, size) -> operator.inspection().peers(prefix, cursor, size),
                OperatorTables::peers);
    }
}
