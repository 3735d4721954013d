package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import io.peerlink.cli.output.TerminalText;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.Leadership;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster leader}. */
@Command(name = "leader", header = "Print the leader's router id.")
final class ClusterLeaderCommand implements Callable<Integer> {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
    private static final long POLL_MS = 100;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--wait", paramLabel = "TIME", description = "wait up to this long for a leader that is ready")
    private @Nullable Duration wait;

    @Override
    public Integer call() throws InterruptedException {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        long deadline = System.nanoTime() + (wait == null ? 0 : wait.toNanos());
        try (ClusterClient cluster = new ClusterClient(CALL_LIMIT, options.trust())) {
            while (true) {
                Optional<String> leader = findLeader(cluster, options.servers());
                if (leader.isPresent()) {
                    printLeader(leader.get(), options);
                    return ExitCode.OK.number();
                }
                if (System.nanoTime() >= deadline) {
                    throw new CliException(
                            ExitCode.UNAVAILABLE,
                            "UNAVAILABLE",
                            "no leader among " + String.join(",", options.servers()),
                            "check the routers with: peerlink cluster status");
                }
                Thread.sleep(POLL_MS);
            }
        }
    }

    /** Prints only the id, for use in scripts, unless the format is JSON. */
    private static void printLeader(String leader, CommonOptions options) {
        if (options.format() == OutputFormat.JSON) {
            options.printer().print(new Table(List.of("leader"), List.of(List.of(leader))));
        } else {
            System.out.println(TerminalText.neutralise(leader));
        }
    }

    /** Returns the id of the ready leader. Advertised addresses are tried only if no given server leads or relays. */
    private static Optional<String> findLeader(ClusterClient cluster, List<String> servers) {
        Set<String> answered = new HashSet<>();
        Map<Leadership.Leader, String> named = new LinkedHashMap<>();
        for (String server : servers) {
            Leadership router = query(cluster, server, named.isEmpty()).orElse(null);
            if (router != null) {
                if (router.ready()) {
                    return Optional.of(router.routerId());
                }
                answered.add(router.routerId());
                router.leader().ifPresent(leader -> named.putIfAbsent(leader, server + "/" + leader.routerId()));
            }
        }
        return named.keySet().stream()
                .filter(leader -> !answered.contains(leader.routerId()))
                .flatMap(leader -> query(cluster, Objects.requireNonNull(named.get(leader)), false)
                        .or(() -> query(cluster, leader.address(), true))
                        .stream())
                .filter(Leadership::ready)
                .map(Leadership::routerId)
                .findFirst();
    }

    /** @param mustBeTrusted whether an untrusted router fails the command instead of being skipped */
    private static Optional<Leadership> query(ClusterClient cluster, String server, boolean mustBeTrusted) {
        try {
            return Optional.of(cluster.leadership(server));
        } catch (PeerLinkException e) {
            if (mustBeTrusted && e.code().isDistrust()) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
