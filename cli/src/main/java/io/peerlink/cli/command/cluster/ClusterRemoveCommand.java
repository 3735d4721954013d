package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster remove}. */
@Command(
        name = "remove",
        header = "Remove a running or stopped router from the cluster.",
        description = {
            "Fails if the remaining routers would not have a live majority. A leader transfers leadership before it",
            "is removed. The removed router shuts down; its data can be deleted. Only a router with",
            "join-when-empty can reuse its id. Prints the remaining members."
        })
final class ClusterRemoveCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "ID", description = "the router to remove")
    private String id = "";

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        ClusterMembersCommand.print(options, options.operators().admin().remove(id));
        return ExitCode.OK.number();
    }
}
