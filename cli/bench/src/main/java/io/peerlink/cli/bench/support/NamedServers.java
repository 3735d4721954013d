package io.peerlink.cli.bench.support;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Reads {@code --servers} from the command line only. {@code PEERLINK_SERVERS} must not direct a benchmark at a production cluster. */
public final class NamedServers {
    private NamedServers() {}

    /** Returns {@code --servers} from any command level. Empty means that the benchmark starts its own cluster. */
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
     * Rejects {@code --servers}, for a benchmark that stops routers.
     *
     * @throws CliException if the option is given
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
