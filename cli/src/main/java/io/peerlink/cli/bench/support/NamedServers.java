package io.peerlink.cli.bench.support;

import io.peerlink.cli.CliException;
import io.peerlink.cli.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The routers that are named on a bench's own command line: an address in the environment must not bring load on a cluster. */
public final class NamedServers {
    private NamedServers() {}

    /** Those of {@code --servers}, wherever it stands; empty: the bench starts its own. */
    public static Optional<List<String>> in(CommandSpec spec) {
        for (CommandLine line = spec.commandLine(); line != null; line = line.getParent()) {
            if (line.getParseResult().hasMatchedOption("--servers")) {
                List<String> named = line.getParseResult().matchedOptionValue("--servers", List.of());
                return Optional.of(named);
            }
        }
        return Optional.empty();
    }

    /**
     * For a bench that takes routers away.
     *
     * @throws CliException if routers are named
     */
    public static void refuse(CommandSpec spec) {
        if (in(spec).isPresent()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    spec.name() + " stops routers, so it runs only on its own temporary cluster",
                    "omit --servers");
        }
    }
}
