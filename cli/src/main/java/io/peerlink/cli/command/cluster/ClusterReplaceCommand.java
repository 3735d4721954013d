package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster replace}. */
@Command(
        name = "replace",
        header = "Replace a router with a new one in a single step.",
        description = {
            "%nUse this when a router has lost its disk. It has also lost its Raft votes, so it must rejoin under a",
            "new id. Set a new router-id in its configuration, start it, and replace the old id:%n",
            "  peerlink-server -c FILE --join",
            "  peerlink cluster replace n2 n4 --client HOST:PORT --raft HOST:PORT%n",
            "The new router can run on the old one's host, or use other host names and ports. Prints the members."
        })
final class ClusterReplaceCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "OLD_ID", description = "the router to remove, running or stopped")
    private String oldId = "";

    @Parameters(index = "1", paramLabel = "NEW_ID", description = "the router to add")
    private String newId = "";

    @Mixin
    private final NewRouterAddress address = new NewRouterAddress();

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        ClusterMembersCommand.print(options, options.operators().admin().replace(oldId, address.of(newId)));
        return ExitCode.OK.number();
    }
}
