package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster replace}. */
@Command(
        name = "replace",
        header = "Replace a router that has lost its data, or move one to another machine.",
        description = {
            "%nA router that has lost its disk has also lost its Raft votes, so it needs a new Raft identity. Start it",
            "with an empty data directory and join-when-empty = true, and run:%n",
            "  peerlink cluster replace n2%n",
            "To use another id or other addresses, start the new router with --join, and name it:%n",
            "  peerlink cluster replace n2 n4 --client HOST:PORT --raft HOST:PORT%n",
            "A voter replaces a voter, and a listener a listener.",
            "The command returns when the new router has caught up and become a member, and prints the members."
        })
final class ClusterReplaceCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "OLD_ID", description = "the router to replace")
    private String oldId = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW_ID",
            description = "the router to add (default: the one that now runs as OLD_ID)")
    private @Nullable String newId;

    @Option(names = "--client", paramLabel = "HOST:PORT", description = "the client address of NEW_ID")
    private @Nullable String client;

    @Option(names = "--raft", paramLabel = "HOST:PORT", description = "the Raft address of NEW_ID")
    private @Nullable String raft;

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        List<RouterAddress> members;
        if (newId != null && client != null && raft != null) {
            members = options.operators().admin().replace(oldId, new RouterAddress(newId, client, raft));
        } else if (newId == null && client == null && raft == null) {
            members = options.operators().admin().replace(oldId);
        } else {
            throw new ParameterException(
                    spec.commandLine(), "give NEW_ID, --client and --raft together, or none of them");
        }
        ClusterMembersCommand.print(options, members);
        return ExitCode.OK.number();
    }
}
