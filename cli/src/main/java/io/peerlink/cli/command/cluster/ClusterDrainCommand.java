package io.peerlink.cli.command.cluster;

import io.peerlink.cli.command.cluster.ClusterScanner.ScanResult;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Table;
import io.peerlink.client.admin.ClusterClient;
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

/** {@code peerlink cluster drain}. */
@Command(
        name = "drain",
        header = "Move sessions off a router, for example after a rolling restart.",
        description = {
            "The router ends the sessions gradually, within shutdown.drain, and their clients resume on any router.",
            "It ends no more sessions than the other routers have room for.",
            "Prints the number of sessions that will end, without waiting. The router still accepts new sessions."
        })
final class ClusterDrainCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "ROUTER", description = "a router's id")
    private String router = "";

    @Option(names = "--sessions", paramLabel = "N", required = true, description = "how many sessions to end")
    private int sessions;

    @Override
    public Integer call() {
        CommandSpec command = Objects.requireNonNull(spec);
        if (sessions < 1) {
            throw new ParameterException(command.commandLine(), "--sessions must be at least 1, not " + sessions);
        }
        CommonOptions options = CommonOptions.of(command);
        int draining = options.operators().admin().drainSessions(route(options), sessions);
        options.printer().print(new Table(List.of("router", "draining"), List.of(List.of(router, draining))));
        return ExitCode.OK.number();
    }

    private String route(CommonOptions options) {
        List<ScanResult> results;
        try (ClusterClient cluster = options.operators().cluster()) {
            results = ClusterScanner.of(cluster::router, options.servers());
        }
        if (results.stream().allMatch(result -> result.info().isEmpty())) {
            throw unreachable(results.get(0));
        }
        ScanResult target = results.stream()
                .filter(result -> !router.isEmpty() && result.routerId().equals(router))
                .findFirst()
                .orElseThrow(() -> ClusterScanner.unknownRouter(router));
        if (target.info().isEmpty()) {
            throw unreachable(target);
        }
        return target.route();
    }

    private static CliException unreachable(ScanResult result) {
        return new CliException(
                ExitCode.UNAVAILABLE,
                "ROUTER_UNREACHABLE",
                "cannot query the router at " + result.address() + " (" + result.failure() + ")",
                "check the routers with: peerlink cluster status");
    }
}
