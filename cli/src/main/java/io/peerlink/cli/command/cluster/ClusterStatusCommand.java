package io.peerlink.cli.command.cluster;

import io.peerlink.cli.command.cluster.ClusterScanner.ScanResult;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Table;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.LogFormats;
import io.peerlink.client.admin.RouterInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster status}. */
@Command(
        name = "status",
        header = "Show each router's role, term, log position, free disk space and sessions.",
        description = {
            "Queries the routers in --servers and all routers known to them. The leader is marked with *. Exits with",
            "5 if there is no leader.%n",
            "LAG is the number of log entries that the leader has committed and the router has not applied. FORMAT is",
            "the cluster's log format, and MAX_FORMAT the highest one that the router supports. With --digest,",
            "CONTENT covers only the data visible to peers, so it does not change while all peers are idle."
        })
final class ClusterStatusCommand implements Callable<Integer> {
    private static final List<String> COLUMNS = List.of(
            "address",
            "router",
            "role",
            "term",
            "committed",
            "applied",
            "lag",
            "checkpoint",
            "sessions",
            "disk_free_mb",
            "version",
            "digest");
    /** Last, so that every other column keeps its position. */
    private static final List<String> FORMAT_COLUMNS = List.of("format", "max_format");

    private static final String CONTENT = "content";
    private static final int DIGEST_CHARACTERS = 16;
    private static final long MB = 1_000_000;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--digest", description = "also hash the whole state, to compare routers")
    private boolean digest;

    @Option(names = "--watch", description = "refresh every --interval until interrupted")
    private boolean watch;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            defaultValue = "2s",
            description = "refresh interval (default: ${DEFAULT-VALUE})")
    private Duration interval = Duration.ofSeconds(2);

    @Override
    public Integer call() throws InterruptedException {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        while (true) {
            boolean led = refresh(options);
            // Stop when the reader of the pipe has exited.
            if (!watch || System.out.checkError()) {
                return led ? ExitCode.OK.number() : ExitCode.UNAVAILABLE.number();
            }
            Thread.sleep(Math.max(100, interval.toMillis()));
        }
    }

    private boolean refresh(CommonOptions options) {
        try (ClusterClient cluster = options.operators().cluster()) {
            List<ScanResult> results =
                    ClusterScanner.of(digest ? cluster::routerWithDigest : cluster::router, options.servers());
            Optional<RouterInfo> leader = ClusterScanner.leader(results);
            List<String> columns = new ArrayList<>(COLUMNS);
            if (digest) {
                columns.add(CONTENT);
            }
            List<List<Object>> rows = new ArrayList<>();
            for (ScanResult result : results) {
                List<Object> row = new ArrayList<>(row(result, leader, columns.size(), options.format()));
                row.addAll(formats(cluster, result));
                rows.add(row);
            }
            columns.addAll(FORMAT_COLUMNS);
            Table table = Totals.append(new Table(columns, rows), options.format());
            if (watch && options.format() == OutputFormat.TABLE) {
                options.theme().clearScreen().ifPresent(System.out::print);
            }
            options.printer().print(table);
            return leader.isPresent();
        }
    }

    private static List<Object> formats(ClusterClient cluster, ScanResult result) {
        List<Object> unknown = List.of(Table.NOT_KNOWN, Table.NOT_KNOWN);
        if (result.info().isEmpty()) {
            return unknown;
        }
        try {
            LogFormats formats = cluster.logFormats(result.route());
            return List.of(formats.inForce(), formats.supported());
        } catch (PeerLinkException stoppedMeanwhile) {
            return unknown;
        }
    }

    private static List<Object> row(ScanResult result, Optional<RouterInfo> leader, int columns, OutputFormat format) {
        if (result.info().isEmpty()) {
            Object[] row = new Object[columns];
            Arrays.fill(row, Table.NOT_KNOWN);
            row[0] = result.address();
            row[1] = result.routerId().isEmpty() ? Table.NOT_KNOWN : result.routerId();
            row[2] = result.failureLabel();
            row[row.length - 1] = result.failure();
            return Collections.unmodifiableList(Arrays.asList(row));
        }
        RouterInfo router = result.info().get();
        List<Object> row = List.of(
                result.address(),
                router.routerId(),
                role(router, format),
                router.term(),
                router.log().committed(),
                router.log().applied(),
                leader.<Object>map(leading -> Math.max(
                                0, leading.log().committed() - router.log().applied()))
                        .orElse(Table.NOT_KNOWN),
                router.log().checkpoint(),
                router.sessions(),
                router.disk().free() / MB,
                router.version(),
                router.digest()
                        .<Object>map(found -> found.index() + ":" + found.hex().substring(0, DIGEST_CHARACTERS))
                        .orElse(Table.NOT_KNOWN),
                router.digest()
                        .<Object>map(found -> found.content().substring(0, DIGEST_CHARACTERS))
                        .orElse(Table.NOT_KNOWN));
        return row.subList(0, columns);
    }

    /** Returns the role to display. The leader is marked with an asterisk, except in JSON. */
    static String role(RouterInfo router, OutputFormat format) {
        if (router.role() != RouterInfo.Role.LEADER) {
            return router.role() == RouterInfo.Role.FOLLOWER && router.isListener()
                    ? "LISTENER"
                    : router.role().name();
        }
        String leader = format == OutputFormat.JSON ? "LEADER" : "*LEADER";
        return router.ready() ? leader : "LEADER (starting)";
    }
}
