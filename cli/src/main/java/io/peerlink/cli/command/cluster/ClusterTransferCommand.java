package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Table;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster transfer-leader}. */
@Command(
        name = "transfer-leader",
        header = "Transfer leadership to another router, for example before maintenance.",
        description = "Prints the new leader's id.")
final class ClusterTransferCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "ROUTER",
            arity = "0..1",
            description = "the new leader (default: the follower that has been in sync the longest)")
    private @Nullable String router;

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        String leader = options.operators().admin().transferLeadership(Optional.ofNullable(router));
        options.printer().print(new Table(List.of("leader"), List.of(List.of(leader))));
        return ExitCode.OK.number();
    }
}
