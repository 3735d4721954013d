package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster add}. */
@Command(
        name = "add",
        header = "Add a router to the running cluster.",
        description = {
            "%nFirst start the router with an empty data directory and an id that the cluster has never used. Its",
            "configuration must list the current routers and itself:%n",
            "  peerlink-server -c FILE --join%n",
            "The command returns when the router has caught up and become a member, and prints the members."
        })
final class ClusterAddCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "ID", description = "the new router's router-id")
    private String id = "";

    @Option(
            names = "--listener",
            description = "add a router that never votes; its entry of routers needs role = listener")
    private boolean listener;

    @Mixin
    private final NewRouterAddress address = new NewRouterAddress();

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        ClusterMembersCommand.print(options, options.operators().admin().add(address.of(id, listener)));
        return ExitCode.OK.number();
    }
}
