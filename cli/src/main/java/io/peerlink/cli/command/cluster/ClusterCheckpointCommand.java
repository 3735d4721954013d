package io.peerlink.cli.command.cluster;

import io.peerlink.cli.command.cluster.ClusterScanner.ScanResult;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Table;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster checkpoint}. */
@Command(
        name = "checkpoint",
        header = "Take a checkpoint now, to shorten the next restart.",
        description = {
            "Routers take checkpoints automatically; use this command before maintenance. Prints the log index of",
            "each checkpoint."
        })
final class ClusterCheckpointCommand implements Callable<Integer> {
    private static final String ALL = "all";

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "ROUTER|all",
            arity = "0..1",
            defaultValue = ALL,
            description = "a router's id (default: ${DEFAULT-VALUE})")
    private String router = ALL;

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        List<ScanResult> chosen = choose(options, router);
        ClusterAdmin admin = options.operators().admin();
        List<List<Object>> rows = new ArrayList<>();
        ExitCode worst = ExitCode.OK;
        for (ScanResult result : chosen) {
            String name = result.routerId().isEmpty() ? result.address() : result.routerId();
            try {
                rows.add(List.of(name, admin.checkpoint(result.route()), "OK"));
            } catch (PeerLinkException e) {
                Failure failure = Failure.of(e);
                worst = failure.exitCode();
                rows.add(List.of(name, Table.NOT_KNOWN, failure.code()));
            }
        }
        options.printer().print(new Table(List.of("router", "checkpoint", "result"), rows));
        return worst.number();
    }

    /** Returns the router with this id, or all routers. */
    static List<ScanResult> choose(CommonOptions options, String router) {
        List<ScanResult> results;
        try (ClusterClient cluster = options.operators().cluster()) {
            results = ClusterScanner.of(cluster::router, options.servers());
        }
        List<ScanResult> chosen = results.stream()
                .filter(result ->
                        router.equalsIgnoreCase(ALL) || result.routerId().equals(router))
                .toList();
        if (chosen.isEmpty()) {
            throw ClusterScanner.unknownRouter(router);
        }
        return chosen;
    }
}
